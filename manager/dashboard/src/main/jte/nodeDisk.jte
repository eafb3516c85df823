@import dev.muster.manager.dashboard.view.node.NodeView
@param NodeView view
@param boolean may
!{var id = view.actions().fields().get("id");}
@template.nodeNetworks(node = id)
<section class="section">
  @template.heading(title = "On its disk", note = "as the node reports it when you open the page")
  <div class="stack">
    <div class="toolbar">
      <form class="toolbar" id="contents-filter" data-keep="${id}">
        <input name="q" aria-label="Filter containers, images and volumes" placeholder="name" autocomplete="off">
        <button>Refresh</button>
      </form>
      <button id="open-prune" data-dialog="prune" disabled="${!may}">Clean up…</button>
      @if(!may)
        <span class="muted">needs the role operator</span>
      @endif
    </div>
    <div id="contents" class="stack" data-keep="${id}"><p class="muted" role="status">Asking the node…</p></div>
    @template.command(text = "muster node df " + view.reference())
  </div>
</section>
@if(may)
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
