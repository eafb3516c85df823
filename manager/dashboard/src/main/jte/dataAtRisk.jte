@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.stack.DataAtRisk
@import dev.muster.manager.monitoring.health.Mark
@import dev.muster.rpc.UserRole
@import java.util.List
@param Frame frame
@param List<DataAtRisk> data
<section class="section">
  @template.heading(title = "Volumes", note = "What would be lost now")
  @template.table(css = "responsive stacked losses", head = @`
    <th>Name</th>
    <th>If its node fails</th>
    <th>If the data is deleted or damaged</th>
    <td></td>
  `, rows = @`
    @for(var row : data)
      !{var settings = row.link().isEmpty() || !frame.may(UserRole.OPERATOR) ? "" : row.link() + "/settings";}
      <tr>
        <th scope="row">
          @if(row.link().isEmpty())${row.name()}@else<a href="${row.link()}">${row.name()}</a>@endif
          @if(!row.node().isEmpty())
            <small>on ${row.node()}</small>
          @endif
        </th>
        @if(row.node().isEmpty())
          <td colspan="3">
            @template.status(mark = Mark.NEUTRAL, text = row.notes().isEmpty() ? "No data yet" : "Not being copied")
            <small>${String.join(" ", row.notes())}</small>
          </td>
        @else
          <td data-label="If its node fails">
            @template.loss(loss = row.nodeFails(), settings = settings, link = "Add one")
          </td>
          <td data-label="If the data is deleted or damaged">
            @template.loss(loss = row.damaged(), settings = settings, link = "Back up regularly")
            @for(var note : row.notes())
              <small>${note}</small>
            @endfor
          </td>
          <td class="row-action">@if(!row.backup().isEmpty() && frame.may(UserRole.OPERATOR))
            <button data-remote-dialog="${row.backup()}" data-from="${row.link()}">Back up now</button>
          @elseif(!row.backup().isEmpty())
            @template.action(frame = frame, role = UserRole.OPERATOR, text = "Back up now")
          @elseif(row.needsTarget())
            <a class="btn" href="/settings#backups">Set a backup target</a>
          @endif</td>
        @endif
      </tr>
    @endfor
  `)
</section>
