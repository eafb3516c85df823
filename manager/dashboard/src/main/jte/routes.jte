@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.network.RoutesView
@import dev.muster.rpc.UserRole
@param Frame frame
@param RoutesView view
@template.frame(
  frame = frame,
  actions = @`
    <a class="btn" href="/settings#certificates">Certificates and ports</a>
    @template.addRoute(frame = frame, targets = view.targets(), css = "primary")
  `,
  content = @`
    @template.problems(frame = frame, problems = view.problems(), here = "/routes#addresses")
    <section class="section">
      @if(view.isEmpty())
        @template.heading(title = "Your first route")
        <ol class="stack">
          @if(view.targets().names().isEmpty())
            <li><a href="/deploy">Deploy a stack</a> or <a href="/create">create a service</a> that answers HTTP.</li>
          @endif
          <li>Point a host name at your nodes in DNS.</li>
          @if(!view.ordersCertificates())
            <li>For a public name, <a href="/settings#certificates">turn on certificates</a>.</li>
          @endif
          <li>Add a route to the service. <span class="muted">Its first route may replace its tasks.</span></li>
        </ol>
      @else
        <header>
          <h2>Routes</h2>
          <p>${view.versions().isEmpty() ? "" : "Served by HAProxy " + view.versions()}</p>
          <div class="end">@template.filter(filter = view.routes().filter(), what = "address, service")</div>
        </header>
        <div class="stack">
          @if(!view.routes().rows().isEmpty())
            @template.routeTable(routes = view.routes().rows(), edits = frame.may(UserRole.OPERATOR))
          @endif
          @template.pager(page = view.routes(), what = "routes")
        </div>
      @endif
    </section>
    @template.floatingAddresses(frame = frame, addresses = view.addresses())
    @if(!view.root().isEmpty())
      <details class="panel group" id="root">
        <summary>
          <b>Private root</b>
          <span>Clients of routes with <code>tls=internal</code> must trust this certificate.</span>
          @template.icon(name = "down")
        </summary>
        <div class="fields">@template.command(text = view.root())</div>
      </details>
    @endif
    @template.routeTargets(targets = view.targets())
  `)
