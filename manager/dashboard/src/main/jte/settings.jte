@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.settings.SettingsView
@import dev.muster.rpc.UserRole
@param Frame frame
@param SettingsView view
!{var may = frame.may(UserRole.ADMIN);}
@template.frame(frame = frame, name = "The cluster's settings", crumb = @``, content = @`
  @template.problems(frame = frame, problems = view.problems())
  <div class="groups cluster-settings">
    @template.settingsGroup(id = "certificates", title = "Certificates", status = view.issued().status(), content = @`
      @template.settingsCertificates(view = view.issued())
      @template.settingsForm(frame = frame, group = view.certificates(), subject = "certificates", note = @`
        An email address is enough for Let's Encrypt. Failed orders are retried automatically, and at once after a
        change here.
      `)
    `)
    @template.settingsGroup(id = "routes", title = "Routes", status = view.routes().status(), content = @`
      @template.settingsForm(frame = frame, group = view.routes(), subject = "routes", note = @`
        These apply to all <a href="/routes">routes</a>. Add a route in the settings of its service.
      `)
    `)
    @template.settingsGroup(id = "backups", title = "Backups", status = view.target().status(), content = @`
      @template.settingsTarget(frame = frame, view = view.target())
    `)
    !{var notifications = view.notifications();}
    @template.settingsGroup(id = "notifications", title = "Notifications", status = notifications.status(), content = @`
      @template.settingsReceivers(frame = frame, view = notifications)
    `)
    @template.settingsGroup(id = "heartbeat-url", title = "Heartbeat", status = view.heartbeat().status(), content = @`
      @template.settingsForm(frame = frame, group = view.heartbeat(), subject = "the heartbeat", note = @`
        The leader calls this URL every 20 seconds. A monitor such as healthchecks.io or Uptime Kuma tells you when the
        calls stop. To turn them off, clear the name of the secret.
      `)
    `)
    @template.settingsGroup(id = "trust", title = "Signed images", status = view.trust().status(), content = @`
      @template.trustRules(view = view.trust(), may = may)
    `)
    @template.settingsGroup(id = "repositories", title = "Repositories", status = view.following(), content = @`
      @if(!view.followed().isEmpty())
        @template.table(head = @`<th>Stack</th><th>State</th><th>Repository</th>`, rows = @`
          @for(var row : view.followed())
            <tr>
              <th scope="row"><a href="/stacks/${row.stack()}">${row.stack()}</a></th>
              <td>@template.status(mark = row.status().mark(), text = row.status().text())</td>
              <td class="wide">${row.source()}</td>
            </tr>
          @endfor
        `)
      @endif
      <p class="part muted">
        A stack can deploy each commit of a git repository. Set that up on its page under <a href="/stacks">Stacks</a>.
      </p>
    `)
    @template.settingsGroup(id = "general", title = "General", status = view.general().status(), content = @`
      @template.settingsForm(frame = frame, group = view.general(), subject = "the general settings", note = @`
        To lock the managers, run <code>muster swarm update --autolock</code>. It prints the unlock key and signs
        everybody out. A lost key cannot be recovered once all managers have restarted.
      `)
    `)
    @template.settingsGroup(id = "joining", title = "Tokens and CA", status = view.joining(), content = @`
      <div class="part">
        <p class="muted">The join commands are on the page <a href="/nodes">Nodes</a>, under “Add a node”.</p>
        <div class="actions">
          <button data-dialog="worker-token" disabled="${!may}">New token for workers…</button>
          <button data-dialog="manager-token" disabled="${!may}">New token for managers…</button>
          <button data-dialog="root" disabled="${!may}">Replace the root…</button>
          @if(!may)
            <span class="muted">This needs the role admin.</span>
          @endif
        </div>
      </div>
    `)
  </div>
  @if(may)
    @template.settingsDialogs(view = view)
  @endif
`)
