@import dev.muster.manager.dashboard.view.service.RunRow
@import java.util.List
@param List<RunRow> runs
<section class="section">
  @template.heading(title = "Runs", note = "newest first")
  @template.table(head = @`
    <th>Time</th>
    <th>Result</th>
    <th class="num">Duration</th>
    <th>Started by</th>
  `, rows = @`
    @for(var run : runs)
      <tr>
        <th scope="row">@template.clock(time = run.at())</th>
        <td class="wide">
          @template.status(mark = run.mark(), text = run.result())
          @if(!run.failedTask().isEmpty())
            <a href="/tasks/${run.failedTask()}">See the task</a>
          @endif
        </td>
        <td class="num" data-label="Duration">${run.duration()}</td>
        <td data-label="Started by">${run.by()}</td>
      </tr>
    @endfor
  `)
</section>
