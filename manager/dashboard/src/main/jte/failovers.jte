@import dev.muster.manager.dashboard.view.FailoverRow
@import dev.muster.manager.monitoring.health.Mark
@import java.util.List
@param List<FailoverRow> rows
<section class="section" id="failovers">
  @template.heading(title = "Failover", note = "What happens without you when a host is lost")
  @template.table(css = "responsive stacked losses", head = @`
    <th>Service</th>
    <th>Now</th>
    <th>Past failovers</th>
  `, rows = @`
    @for(var row : rows)
      <tr>
        <th scope="row"><a href="/services/${row.service()}">${row.service()}</a></th>
        <td data-label="Now">
          @for(var slot : row.slots())
            @template.result(mark = slot.mark(), text = slot.text())
            <small>${slot.detail()}</small>
          @endfor
          @if(row.slots().isEmpty())
            @template.result(mark = Mark.OFF, text = "No task would fail over")
          @endif
        </td>
        <td data-label="Past failovers">
          @for(var past : row.past())
            ${past.text()}
            <small>${past.detail()}</small>
          @endfor
          @if(row.past().isEmpty())
            <span class="muted">None</span>
          @endif
        </td>
      </tr>
    @endfor
  `)
</section>
