@import dev.muster.manager.dashboard.view.user.ClientList
@import java.util.Map
@param ClientList list
<section class="section" id="clients">
  @template.heading(title = "Client certificates", note = "for the API over TCP")
  <div class="stack">
    @if(list.rows().isEmpty())
      <p class="muted">
        None is listed. You need one only for a CLI or a tool on another machine. It is created on a manager's host,
        because its key never passes through the browser: <code>muster client create --role ROLE NAME</code>
      </p>
    @else
      @template.table(head = @`
        <th>Name</th>
        <th>Role</th>
        <th class="num">Created</th>
        <th class="num">Expires</th>
        <th><span class="sr-only">Action</span></th>
      `, rows = @`
        @for(var row : list.rows())
          <tr>
            <th scope="row">${row.name()}</th>
            <td>${row.role()}</td>
            <td class="num" data-label="Made">${row.made().dateTime()}</td>
            <td class="num" data-label="Expires">${row.hasExpired() ? "expired" : "in " + row.expires().ahead()}</td>
            <td class="num"><button class="plain" data-dialog="revoke-${row.fingerprint()}">Revoke…</button></td>
          </tr>
        @endfor
      `)
      @if(list.more() > 0)
        <p>${list.more()} more are not shown. The filter finds them.</p>
      @endif
    @endif
  </div>
</section>
@for(var row : list.rows())
  @template.dialog(
    id = "revoke-" + row.fingerprint(),
    path = "/do/revoke-client",
    title = "Revoke the certificate of " + row.name() + "?",
    command = "muster client rm " + row.name(),
    button = "Revoke",
    fields = Map.of("client", row.name(), "fingerprint", row.fingerprint()),
    content = @`
      <p>Its connections are closed, and it never works again.</p>
      @template.confirmation(label = "Type the name")
    `)
@endfor
