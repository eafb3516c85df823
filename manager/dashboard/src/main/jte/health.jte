@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.cluster.HealthView
@import dev.muster.manager.monitoring.health.Mark
@param Frame frame
@param HealthView view
!{var lags = view.managers().stream().anyMatch(manager -> !manager.lag().isEmpty());}
!{gg.jte.Content backUp = @`<a class="btn primary" href="/settings#backups">Back up the state</a>`;}
@template.frame(frame = frame, actions = view.backup().mark().isTrouble() ? backUp : null, content = @`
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
      <div class="diagnosis"><i class="mark neutral"></i><p>${view.saved()}</p></div>
      </div>
  </section>
  <section class="section">
    <header>
      <h2>Certificates</h2>
      <p>Those of nodes are valid for ${view.lifetime()}, and renewed automatically.</p>
      <a class="end" href="/settings#joining">Tokens and CA</a>
    </header>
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
  </section>
`)
