@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.RouteTargets
@import dev.muster.manager.dashboard.view.chart.Sparkline
@import dev.muster.manager.dashboard.view.stack.Address
@import java.util.List
@import java.util.Map
@param Frame frame
@param List<Address> addresses
@param RouteTargets targets
@param Map<String, Sparkline> traffic
!{var shown = addresses.stream().limit(Address.MAX_SHOWN).toList();}
<section class="section">
  <header>
    <h2>Addresses</h2>
    @if(shown.size() < addresses.size())
      <p>${shown.size()} of ${addresses.size()}. <a href="/routes">All routes</a></p>
    @endif
    @template.addRoute(frame = frame, targets = targets, css = "end")
  </header>
  @if(addresses.isEmpty())
    <p class="muted">It has no route and no published port. A route gives a service an HTTPS address.</p>
  @else
    <ol class="flush addresses">
      @for(var address : shown)
        <li>
          <h3>
            @if(address.link().isEmpty())
              ${address.title()}
            @else
              <a href="${address.link()}" target="_blank" rel="noreferrer">${address.title()}<%--
              --%>@template.icon(name = "out")</a>
            @endif
          </h3>
          <small><a href="/services/${address.service()}">${address.service()}</a> · ${address.details()}</small>
          <p>
            @template.status(mark = address.mark(), text = address.state())
            <small>${address.note()}</small>
            <small>${address.traffic()}</small>
          </p>
          !{var line = address.countedFor().map(traffic::get).orElse(null);}
          @if(line != null)
            <svg class="sparkline" viewBox="0 0 120 100" preserveAspectRatio="none" role="img">
              <title>${line.description()}</title>
              <path d="${line.path()}"/>
            </svg>
          @endif
        </li>
      @endfor
    </ol>
  @endif
</section>
