@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.cluster.HealthView
@import dev.muster.manager.monitoring.health.Mark
@import dev.muster.rpc.UserRole
@param Frame frame
@param HealthView view
!{var may = frame.may(UserRole.ADMIN);}
!{var lags = view.managers().stream().anyMatch(manager -> !manager.lag().isEmpty());}
@template.frame(frame = frame, content = @`
  @template.problems(frame = frame, problems = view.problems())
  <section class="section">
    <header>
      <h2>Managers</h2>
      @if(view.leader().isPresent())
        <p><a href="${view.leader().get().address()}/health">The leader</a> shows how far each is behind.</p>
      @endif
    </header>
    @template.table(head = @`
      <th>Name</th>
      <th>State</th>
      @if(lags)
        <th>Log</th>
      @endif
      <th>Address</th>
      <th>Version</th>
      <th class="num">Disk</th>
    `, rows = @`
      @for(var manager : view.managers())
        <tr>
          <th scope="row"><a href="/nodes/${manager.id()}">${manager.name()}</a></th>
          <td>@template.status(mark = manager.mark(), text = manager.status())</td>
          @if(lags)
            <td data-label="Log">${manager.lag()}</td>
          @endif
          <td class="mono secondary">${manager.address()}</td>
          <td class="secondary">${manager.version()}</td>
          <td class="num usage" data-label="Disk">@template.usage(meter = manager.disk())</td>
        </tr>
      @endfor
    `)
  </section>
  <section class="section">
    @template.heading(title = "State", note = "what the managers store, without the data in volumes")
    <div class="stack">
      <div class="diagnosis"><i class="mark ${view.size().mark().css()}"></i><p>${view.size().text()}</p></div>
      <div class="diagnosis"><i class="mark ${view.backup().mark().css()}"></i><p>${view.backup().text()}</p></div>
      @if(view.backup().mark().isTrouble())
        @template.command(text = "muster swarm backup cluster.backup")
      @endif
    </div>
  </section>
  <section class="section">
    @template.heading(title = "Join tokens", note = "one for workers, and one for managers")
    <div class="stack">
      <p>The join commands are on the page <a href="/nodes">Nodes</a>, under “Add a node”.</p>
      <div class="actions">
        <button data-dialog="worker-token" disabled="${!may}">New token for workers…</button>
        <button data-dialog="manager-token" disabled="${!may}">New token for managers…</button>
        @if(!may)
          <span class="muted">needs the role admin</span>
        @endif
      </div>
    </div>
  </section>
  <section class="section">
    @template.heading(title = "Certificates", note = "Nodes renew theirs automatically.")
    <div class="stack">
      @template.table(head = @`
        <th>Certificate</th>
        <th>Expires in</th>
        <th class="num">On</th>
      `, rows = @`
        @for(var certificate : view.certificates())
          <tr>
            <th scope="row">${certificate.name()}</th>
            <td>
              !{var left = certificate.end().ahead();}
              @if(certificate.mark() == Mark.RUN)
                <i class="mark run"></i><span>${left}<span class="muted">, is being replaced</span></span>
              @else
                @template.status(mark = certificate.mark(), text = left)
              @endif
            </td>
            <td class="num" data-label="On">${certificate.end().dateTime()}</td>
          </tr>
        @endfor
      `)
      <div class="actions"><button data-dialog="root" disabled="${!may}">Replace the root…</button></div>
    </div>
  </section>
  <section class="section">
    @template.heading(title = "Settings")
    <div class="stack">
      @template.facts(facts = view.facts())
      <div class="actions"><button data-dialog="settings" disabled="${!may}">Change…</button></div>
    </div>
  </section>
  @if(may)
    @template.healthDialogs(view = view)
  @endif
`)
