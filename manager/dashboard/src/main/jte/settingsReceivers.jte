@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.settings.ReceiversView
@import dev.muster.rpc.UserRole
@param Frame frame
@param ReceiversView view
!{var may = frame.may(UserRole.ADMIN);}
@if(!view.rows().isEmpty())
  @template.table(head = @`<th>Receiver</th><th>State</th><th class="num">Action</th>`, rows = @`
    @for(var row : view.rows())
      <tr>
        <th scope="row">${row.name()}</th>
        <td class="wide">@template.status(mark = row.status().mark(), text = row.status().text())</td>
        <td class="num">
          <button data-dialog="silence-${row.name()}" aria-label="Remove ${row.name()}…"
                  disabled="${!may}">Remove…</button>
        </td>
      </tr>
    @endfor
  `)
  <form id="test-notification" class="part actions" data-path="/do/test-notification" data-keep="${view.key()}">
    @template.action(frame = frame, role = UserRole.ADMIN, text = "Send a test")
    <span class="muted working">Waiting for the result…</span>
    <p class="error mistake" role="alert" hidden></p>
  </form>
@endif
@if(may)
  !{var webhook = "webhook-" + view.key();}
  <form id="${webhook}" class="fields" data-path="/do/notifications" data-keep="${webhook}">
    <p class="muted">
      Each receiver gets each problem, and its end. A webhook gets them in Slack's format. To use a secret that you
      already have, enter only its name.
    </p>
    @template.settingsFields(entries = ReceiversView.WEBHOOK, may = true)
    @template.settingsSubmit(frame = frame, key = webhook, shown = view.shown(), text = "the webhook")
  </form>
  !{var email = "email-" + view.key();}
  <form id="${email}" class="fields" data-path="/do/email-receiver" data-keep="${email}">
    <details>
      <summary>Send notifications by email</summary>
      <div class="fields">
        @template.settingsFields(entries = ReceiversView.MAIL_SERVER, may = true)
        <label class="field double">
          <span>Encryption</span>
          <select name="tls">
            <option value="tls" selected>TLS (port 465)</option>
            <option value="starttls">STARTTLS (port 587)</option>
          </select>
        </label>
        @template.settingsFields(entries = ReceiversView.MAIL, may = true)
        <p class="muted">All of this is stored in one secret, and is not shown again. Nothing is sent without TLS.</p>
        @template.settingsSubmit(frame = frame, key = email, shown = view.shown(), text = "the email")
      </div>
    </details>
  </form>
@else
  <p class="part muted">Each receiver gets each problem, and its end. Changing this needs the role admin.</p>
@endif
