@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.node.NodeView
@import dev.muster.rpc.UserRole
@param Frame frame
@param NodeView view
!{var id = view.actions().fields().get("id");}
@if(!view.actions().down())
  @template.nodeNetworks(node = id)
@endif
<section class="section" id="disk">
  <header>
    <h2>On its disk</h2>
    @if(!view.actions().down())
      <form class="toolbar end" id="contents-filter" data-keep="${id}">
        <input name="q" aria-label="Filter containers, images and volumes" placeholder="name" autocomplete="off">
        <button>Refresh</button>
      </form>
      @template.action(frame = frame, role = UserRole.OPERATOR, text = "Clean up…", dialog = "prune")
    @endif
  </header>
  @if(view.actions().down())
    <p class="muted">The node does not respond. <a href="/volumes?q=${view.name()}">See the volumes that it had</a></p>
  @else
    <div id="contents" class="stack" data-keep="${id}"><p class="muted" role="status">Asking the node…</p></div>
  @endif
</section>
@if(frame.may(UserRole.OPERATOR))
  @template.dialog(
    id = "prune",
    path = "/do/plan-prune",
    title = "Clean up " + view.name(),
    command = "muster node prune --dry-run {containers?--containers} {images?--images} {volumes?--volumes}"
      + " {named-volumes?--named-volumes} {rollbacks?--rollbacks} " + view.reference(),
    button = "Preview",
    fields = view.actions().with("reference", view.reference()),
    content = @`
      <p>You see each item before it is removed. Anything that a container or service uses is always kept.</p>
      <div class="choices">
        <label class="check"><input type="checkbox" name="containers" checked> Stopped stand-alone containers</label>
        <label class="check"><input type="checkbox" name="images" checked> Unused images</label>
        <label class="check"><input type="checkbox" name="volumes" checked> Unused anonymous volumes</label>
        <label class="check">
          <input type="checkbox" name="named-volumes"> <span>Unused named volumes: <b>their data is lost</b></span>
        </label>
        <label class="check"><input type="checkbox" name="rollbacks"> Also what only a rollback would need</label>
      </div>
    `)
@endif
