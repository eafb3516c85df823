@import dev.muster.manager.dashboard.view.user.AuditView
@import java.util.List
@param List<AuditView.Entry> entries
@template.table(head = @`
  <th>Time</th>
  <th>Who</th>
  <th>From</th>
  <th>Action</th>
  <th>To</th>
  <th>Result</th>
`, rows = @`
  @for(var entry : entries)
    <tr>
      <td class="nowrap">
        <time datetime="${entry.at().exact()}" title="${entry.at().text()} ago">${entry.at().clock()}</time>
      </td>
      <td data-label="Who">${entry.who()}</td>
      <td class="mono secondary">${entry.from()}</td>
      <td data-label="Did">${entry.did()}</td>
      @if(entry.detail().isEmpty())
        <td class="wide">${entry.to()}</td>
      @else
        <td class="wide">${entry.to()} <span class="muted">${entry.detail()}</span></td>
      @endif
      <td class="${entry.result().equals("done") ? "muted secondary" : null}">${entry.result()}</td>
    </tr>
  @endfor
`)
