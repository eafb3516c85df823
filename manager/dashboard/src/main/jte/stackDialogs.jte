@import dev.muster.manager.dashboard.view.stack.StackView
@import java.util.Map
@param StackView view
@if(view.following().follows())
  @template.dialog(
    id = "unfollow",
    path = "/do/unfollow-stack",
    title = "Stop following the repository?",
    command = "muster stack unfollow " + view.name(),
    button = "Stop following",
    fields = Map.of("stack", view.name()),
    content = @`
      <p>${view.name()} keeps running as it is. New commits of ${view.following().origin()} are not deployed.</p>
      <p>The webhook stops working. To follow it again, you must enter its settings and variables again.</p>
    `)
@endif
@template.dialog(
  id = "remove",
  path = "/do/remove-stack",
  title = "Remove " + view.name() + "?",
  command = "muster stack rm " + view.name(),
  button = "Remove",
  fields = view.fields(),
  content = @`
    @template.consequences(effects = view.removal())
    <p>${view.removalText()}</p>
    @if(view.following().follows())
      <p>It stops following its repository. No later commit brings it back.</p>
    @endif
    <table>
      <tbody>
        @for(var service : view.services())
          !{var health = service.row().health();}
          <tr>
            <th scope="row"><i class="mark ${health.running() > 0 ? "bad" : "off"}"></i><b>${health.name()}</b></th>
            <td class="muted">${health.running()} ${health.running() == 1 ? "task stops" : "tasks stop"}</td>
          </tr>
        @endfor
      </tbody>
    </table>
    @template.confirmation()
  `)
