@import dev.muster.manager.dashboard.view.task.ExtraTaskRow
@import java.util.List
@param List<ExtraTaskRow> tasks
<section class="section">
  @template.heading(title = "Extra tasks", note = "not counted as replicas")
  @template.table(head = @`
    <th>Task</th>
    <th>State</th>
    <th>Version</th>
    <th>Node</th>
    <th class="num">Age</th>
  `, rows = @`
    @for(var task : tasks)
      <tr>
        <th scope="row"><a href="/tasks/${task.id()}">${task.name()}</a></th>
        <td class="wide">@template.status(mark = task.mark(), text = task.status())</td>
        <td data-label="Version">${task.version()}</td>
        <td data-label="Node">@if(!task.node().isEmpty())<a href="/nodes/${task.node()}">${task.node()}</a>@endif</td>
        <td class="num" data-label="Age">@template.age(age = task.since())</td>
      </tr>
    @endfor
  `)
</section>
