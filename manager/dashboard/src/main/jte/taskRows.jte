@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.task.TaskRow
@import dev.muster.manager.monitoring.health.Mark
@import dev.muster.rpc.UserRole
@import java.util.List
@param Frame frame
@param List<TaskRow> tasks
@param boolean ended
@template.table(css = "tasks responsive", head = @`
  <th>Task</th>
  <th>State</th>
  <th>Version</th>
  <th>Node</th>
  @if(ended)
    <th class="num">Ended</th>
  @else
    <th class="num">Age</th>
    <th class="num">CPU</th>
    <th class="num">Memory</th>
    <td></td>
  @endif
`, rows = @`
  @for(var task : tasks)
    <tr>
      <th scope="row">
        <a href="/tasks/${task.id()}">${task.name()}</a>
        @if(!task.purpose().isEmpty())<span class="muted">(${task.purpose()})</span>@endif
      </th>
      <td class="wide">
        @template.status(mark = task.state().mark(), text = task.state().word())
        @if(!task.earlier().isEmpty())<small>${task.earlier()}</small>@endif
      </td>
      <td data-label="Version" title="${task.image()}">${task.version()}</td>
      <td data-label="Node">@if(!task.node().isEmpty())
        <a href="/nodes/${task.node()}">${task.node()}</a>
        @if(!ended)<small>${task.address()}</small>@endif
      @endif</td>
      @if(ended)
        <td class="num" data-label="Ended">@template.clock(time = task.since())</td>
      @else
        <td class="num" data-label="Age">@template.age(age = task.since())</td>
        <td class="num" data-label="CPU">${task.cpu()}</td>
        <td class="num" data-label="Memory">${task.memory()}</td>
        <td class="num">@if(frame.may(UserRole.OPERATOR) && task.state().mark() == Mark.OK)
          <a href="/shell/${task.id()}" target="_blank" aria-label="Shell in ${task.name()}">Shell</a>
        @endif</td>
      @endif
    </tr>
  @endfor
`)
