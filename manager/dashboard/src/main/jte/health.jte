@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.HealthView
@import dev.muster.manager.dashboard.view.Mark
@import dev.muster.rpc.UserRole
@param Frame frame
@param HealthView view
!{var may = frame.may(UserRole.ADMIN);}
@template.frame(frame = frame, content = @`
  <section class="part">
    @template.heading(title = "Managers")
    <table class="fold">
      <thead>
        <tr>
          <th>Name</th>
          <th>State</th>
          <th>Address</th>
          <th>Version</th>
          <th class="num">Disk</th>
        </tr>
      </thead>
      <tbody>
        @for(var manager : view.managers())
          <tr>
            <th scope="row"><a href="/nodes/${manager.id()}">${manager.name()}</a></th>
            <td>@template.status(mark = manager.mark(), text = manager.status())</td>
            <td class="mono less">${manager.address()}</td>
            <td class="less">${manager.version()}</td>
            <td class="num use" data-l="Disk">@template.usage(meter = manager.disk())</td>
          </tr>
        @endfor
      </tbody>
    </table>
  </section>
  <section class="part">
    @template.heading(title = "Joining", note = "with a token for workers, and one for managers")
    <div class="stack">
      <div class="acts">
        <form data-path="/do/join-commands"><button disabled="${!may}">Show the join commands…</button></form>
        <button data-ask="worker-token" disabled="${!may}">New token for workers…</button>
        <button data-ask="manager-token" disabled="${!may}">New token for managers…</button>
        @if(!may)
          <span class="soft">needs the role admin</span>
        @endif
      </div>
    </div>
  </section>
  <section class="part">
    @template.heading(title = "Certificates", note = "Nodes renew theirs by themselves.")
    <div class="stack">
      <table class="fold">
        <thead>
          <tr>
            <th>Of</th>
            <th>Ends in</th>
            <th class="num">On</th>
          </tr>
        </thead>
        <tbody>
          @for(var certificate : view.certificates())
            <tr>
              <th scope="row">${certificate.name()}</th>
              <td>
                !{var left = certificate.end().ahead();}
                @if(certificate.mark() == Mark.RUN)
                  <i class="m run"></i><span>${left}<span class="soft">, is being replaced</span></span>
                @else
                  @template.status(mark = certificate.mark(), text = left)
                @endif
              </td>
              <td class="num" data-l="On">${certificate.end().dateTime()}</td>
            </tr>
          @endfor
        </tbody>
      </table>
      <div class="acts"><button data-ask="root" disabled="${!may}">Replace the root…</button></div>
    </div>
  </section>
  <section class="part">
    @template.heading(title = "Settings")
    <div class="stack">
      @template.facts(facts = view.facts())
      <div class="acts"><button data-ask="settings" disabled="${!may}">Change…</button></div>
    </div>
  </section>
  @if(may)
    @template.healthDialogs(view = view)
  @endif
`)
