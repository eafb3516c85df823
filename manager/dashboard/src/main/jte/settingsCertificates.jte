@import dev.muster.manager.dashboard.view.settings.CertificatesView
@param CertificatesView view
@if(!view.rows().isEmpty())
  @template.table(css = "responsive", head = @`
    <th>Name</th>
    <th>State</th>
    <th>Issued by</th>
    <th>Next order</th>
  `, rows = @`
    @for(var row : view.rows())
      <tr>
        <th scope="row">${row.host()}</th>
        <td>
          @template.status(mark = row.status().mark(), text = row.status().text())
          @if(!row.problem().isEmpty())
            <small>${row.problem()}</small>
          @endif
        </td>
        <td class="secondary nowrap">${row.issuer()}</td>
        <td class="secondary nowrap">${row.next()}</td>
      </tr>
    @endfor
  `)
@endif
@if(view.more() > 0)
  <p class="part muted"><a href="/routes">Routes</a> shows ${view.more()} more.</p>
@endif
