@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.RouteTargets
@import dev.muster.manager.dashboard.view.stack.Address
@import java.util.List
@param Frame frame
@param List<Address> addresses
@param RouteTargets targets
!{var shown = addresses.stream().limit(24).toList();}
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
        </li>
      @endfor
    </ol>
  @endif
</section>
