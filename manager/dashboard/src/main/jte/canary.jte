@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.service.CanaryComparison
@import dev.muster.manager.dashboard.view.service.ServiceHead
@import dev.muster.rpc.UserRole
@import java.util.List
@param Frame frame
@param ServiceHead head
@param CanaryComparison canary
<section class="section" id="canary">
  <header>
    <h2>Canary</h2>
    <p>${head.update().map(one -> one.since()).orElse("")}</p>
    @if(!canary.preview().isEmpty())
      <a class="end" href="${canary.preview()}" target="_blank" rel="noreferrer"
         title="Reaches only the canaries">Open ${canary.preview().replaceFirst("^https?://|/$", "")}</a>
    @endif
  </header>
  <div class="flush trial">
    <table>
      <thead>
        <tr>
          <td></td>
          <th scope="col"><i class="mark ok"></i><b>Stable</b> <small>${canary.stableVersion()}</small></th>
          <th scope="col"><i class="mark run"></i><b>Canary</b> <small>${canary.canaryVersion()}</small></th>
          <th scope="col" class="verdict">Comparison</th>
        </tr>
      </thead>
      <tbody>
        @for(var row : canary.rows())
          <tr>
            <th scope="row">${row.name()}</th>
            @for(var cell : List.of(row.stable(), row.canary()))
              <td><b>${cell.value()}</b> <small>${cell.detail()}</small></td>
            @endfor
            <td class="verdict">
              @if(row.gauge() >= 0)
                <svg class="gauge ${row.gauge() > CanaryComparison.LIMIT_AT ? "bad" : "run"}" aria-hidden="true">
                  <rect class="track" width="100%" height="6" rx="3"/>
                  <rect width="${row.gauge()}%" height="6" rx="3"/>
                  <rect class="tick" x="${CanaryComparison.LIMIT_AT}%" y="-3" width="2" height="12"/>
                </svg>
              @endif
              ${row.verdict()}
            </td>
          </tr>
        @endfor
      </tbody>
    </table>
    <div>
      <h3>${canary.heading()}</h3>
      @if(canary.clock().isPresent())
        !{var clock = canary.clock().get();}
        <svg class="gauge run" aria-hidden="true">
          <rect class="track" width="100%" height="6" rx="3"/>
          <rect width="${clock.percent()}%" height="6" rx="3"/>
        </svg>
        <p class="ends"><span>Started ${clock.start()}</span><span>${clock.end()}</span></p>
      @endif
      <p>${canary.rule()}</p>
      <%-- The forms and dialogs are those of the page's menu. --%>
      <div class="actions">
        @if(head.update().filter(one -> one.paused()).isPresent())
          @template.action(frame = frame, role = UserRole.RESPONDER, text = "Resume…", dialog = "resume")
        @else
          @template.action(frame = frame, role = UserRole.RESPONDER, text = "Pause", form = "pause")
        @endif
        @template.action(frame = frame, role = UserRole.RESPONDER, text = "Roll back…", form = "back")
      </div>
    </div>
  </div>
</section>
