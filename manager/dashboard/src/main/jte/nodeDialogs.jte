@import dev.muster.manager.dashboard.view.node.NodeView
@param NodeView view
@template.dialog(
  id = "drain",
  path = "/do/availability",
  title = view.drain().title(),
  command = "muster node update --availability drain " + view.reference(),
  button = view.drain().button(),
  fields = view.actions().with("availability", "drain"),
  content = @`
    <p>${view.drain().summary()}</p>
    @if(!view.drain().effects().isEmpty())
      <table>
        <tbody>
          @for(var effect : view.drain().effects())
            <tr>
              <td class="nowrap">
                @if(effect.mark().isTrouble())
                  <i class="mark ${effect.mark().css()}"></i><b>${effect.service()}</b>
                @else
                  @template.status(mark = effect.mark(), text = effect.service())
                @endif
              </td>
              <td class="${effect.mark().isTrouble() ? "" : "muted"}">${effect.what()}</td>
            </tr>
          @endfor
        </tbody>
      </table>
    @endif
    @for(var warning : view.leaving().getDrainList())
      <p><strong>${warning}</strong></p>
    @endfor
    @if(view.drain().hasVolumes())
      <p>
        A drain moves no data. To keep these tasks running, first
        <a href="/volumes?q=${view.name()}" data-close>move its volumes</a>.
      </p>
    @endif
  `)
@template.dialog(
  id = "pause",
  path = "/do/availability",
  title = "Stop scheduling new tasks on " + view.name() + "?",
  command = "muster node update --availability pause " + view.reference(),
  button = "Pause",
  fields = view.actions().with("availability", "pause"),
  content = @`<p>Its tasks keep running.</p>`)
@template.dialog(
  id = "active",
  path = "/do/availability",
  title = "Schedule tasks on " + view.name() + " again?",
  command = "muster node update --availability active " + view.reference(),
  button = "Activate",
  fields = view.actions().with("availability", "active"),
  content = @`<p>Tasks that run elsewhere stay there.</p>`)
@if(view.actions().manager())
  @template.dialog(
    id = "role",
    path = "/do/node-role",
    title = "Make " + view.name() + " a worker?",
    command = "muster node demote " + view.reference(),
    button = "Demote",
    fields = view.actions().with("role", "worker"),
    content = @`<p>${view.actions().managers()} Its containers keep running.</p>`)
@else
  @template.dialog(
    id = "role",
    path = "/do/node-role",
    title = "Make " + view.name() + " a manager?",
    command = "muster node promote " + view.reference(),
    button = "Promote",
    fields = view.actions().with("role", "manager"),
    content = @`<p>${view.actions().managers()} It will hold the state of the cluster, with all secrets.</p>`)
@endif
@template.dialog(
  id = "remove",
  path = "/do/remove-node",
  title = "Remove " + view.name() + " from the cluster?",
  command = "muster node rm {force?--force} " + view.reference(),
  button = "Remove",
  fields = view.actions().fields(),
  content = @`
    <p>Its tasks start elsewhere, unless they have data there. The data in its volumes stays on its disk.
        To come back, it has to join again.</p>
    @for(var warning : view.leaving().getRemovalList())
      <p><strong>${warning}</strong></p>
    @endfor
    @if(!view.actions().down())
      <label class="check"><input type="checkbox" name="force" value="1"> Remove it although it is running</label>
    @endif
    @template.confirmation()
  `)
