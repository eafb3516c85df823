@import dev.muster.manager.dashboard.view.PageText
@import dev.muster.manager.monitoring.health.RouteHealth
@import java.util.List
@param List<RouteHealth> routes
@param boolean withService = true
@param boolean edits = false
@template.table(css = "routes responsive", head = @`
  <th>Address</th>
  <th>State</th>
  <th>Target</th>
  <th>Tasks</th>
  <th>Certificate</th>
  @if(edits)
    <td></td>
  @endif
`, rows = @`
  @for(var row : routes)
    !{var status = row.status();}
    <tr>
      <th scope="row">
        @if(row.address().startsWith("*") || status.getUrl().isEmpty())
          ${row.address()}
        @else
          <a href="${status.getUrl()}" target="_blank" rel="noreferrer">${row.address()}</a>
        @endif
      </th>
      <td class="nowrap">@template.status(mark = row.mark(), text = row.predicate())</td>
      <td data-label="Target">
        @if(withService && !row.route().getServiceId().isEmpty())
          <a href="/services/${row.route().getServiceName()}">${row.route().getServiceName()}</a>
        @endif
        <span class="muted">${row.target()}</span>
      </td>
      <td class="nowrap" data-label="Tasks">@if(row.route().getRedirect().isEmpty())
        ${status.getReadyTasks()} of ${status.getDesiredTasks()} ready
      @endif</td>
      <td class="nowrap" data-label="Certificate">${row.certificate()}</td>
      @if(edits)
        !{var service = row.route().getServiceId().isEmpty() ? "" : "/services/" + row.route().getServiceName();}
        <td class="row-action">
          <a class="btn" href="${service}/settings#${service.isEmpty() ? "certificates" : "routes"}"
             aria-label="Edit ${row.address()}">Edit</a>
        </td>
      @endif
    </tr>
    @if(!row.reason().isEmpty())
      <tr class="former">
        <td></td>
        <td colspan="${edits ? 5 : 4}" class="wide"><p>${PageText.of(row.reason())}</p></td>
      </tr>
    @endif
  @endfor
`)
