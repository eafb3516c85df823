@import dev.muster.api.service.RunRetention
@import dev.muster.manager.dashboard.view.service.RunRow
@import dev.muster.manager.text.Words
@import java.util.List
@param List<RunRow> runs
<section class="section" id="runs">
  @template.heading(title = "Runs", note = Words.sentence(RunRetention.LIMITS))
  @template.table(css = "responsive runs", head = @`
    <th>Time</th>
    <th>Result</th>
    <th class="num">Duration</th>
    <th class="nowrap">Started by</th>
    <th class="num">Logs</th>
  `, rows = @`
    @for(var run : runs)
      <tr>
        <th scope="row">@template.clock(time = run.at())</th>
        <td class="wide">
          @template.status(mark = run.mark(), text = run.result())
          @if(!run.failedTask().isEmpty())
            <small id="last-line-${run.failedTask()}" data-keep="${run.failedTask()}"
                   data-task-part="/task/${run.failedTask()}/last-line">Asking the node…</small>
          @endif
        </td>
        <td class="num" data-label="Duration">${run.duration()}</td>
        <td data-label="Started by">${run.by()}</td>
        <td class="num" data-label="Logs">
          @if(!run.logs().isEmpty())
            <a href="${run.logs()}">View logs</a>
          @endif
          @if(!run.note().isEmpty())
            <small>${run.note()}</small>
          @endif
        </td>
      </tr>
    @endfor
  `)
</section>
