@import dev.muster.manager.dashboard.view.service.CanaryView
@param CanaryView canary
@param String since
<section class="section">
  @template.heading(title = "Canary", note = since)
  <div class="stack">
    @template.table(head = @`
      <th>Tasks</th>
      <th>Version</th>
      <th class="num">Running</th>
      <th class="num">Planned share</th>
      <th class="num">Requests</th>
      <th class="num">Errors (5xx)</th>
    `, rows = @`
      @for(var side : canary.sides())
        <tr>
          <th scope="row">${side.name()}</th>
          <td data-label="Version">${side.version()}</td>
          <td class="num" data-label="Running">${side.tasks()}</td>
          <td class="num" data-label="Planned share">${side.share()}</td>
          <td class="num" data-label="Requests">${side.requests()}</td>
          <td class="num" data-label="Errors">${side.errors()}</td>
        </tr>
      @endfor
    `)
    <p>
      ${canary.next()}
      @if(!canary.preview().isEmpty())
        <span class="muted"><span class="mono">${canary.preview()}</span> reaches only the canaries.</span>
      @endif
    </p>
  </div>
</section>
