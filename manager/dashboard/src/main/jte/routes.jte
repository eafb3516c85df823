@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.network.RoutesView
@param Frame frame
@param RoutesView view
@template.frame(frame = frame, content = @`
  @template.problems(frame = frame, problems = view.proxies())
  <section class="section">
    @if(view.isEmpty())
      @template.heading(title = "Add a route")
      <div class="stack">
        <p>
          Point a name at your nodes, and give the service a label. <span class="muted">In a stack file, it goes under
          <code>deploy.labels</code>. The first route of a service may replace its tasks.</span>
        </p>
        @template.command(text = "muster service update --label-add muster.route=shop.example.com,port=80 web")
      </div>
    @else
      @template.heading(title = "Routes", note = "trouble first")
      <div class="stack">
        @template.filter(filter = view.routes().filter(), what = "address, service")
        @if(!view.routes().rows().isEmpty())
          @template.routeTable(routes = view.routes().rows())
        @endif
        @template.pager(page = view.routes(), what = "routes")
      </div>
    @endif
  </section>
  @if(!view.ordersCertificates())
    <section class="section">
      @template.heading(title = "Certificates")
      <div class="stack">
        <p>
          This turns on certificates for public names, and accepts the CA's terms.
          <span class="muted">For other names, add <code>tls=internal</code> to the route.</span>
        </p>
        @template.command(text = "muster swarm update --acme-email admin@example.com")
      </div>
    </section>
  @endif
  @if(!view.root().isEmpty())
    <section class="section">
      @template.heading(title = "Private root")
      <div class="stack">
        <p>Clients of routes with <code>tls=internal</code> must trust this certificate.</p>
        @template.command(text = "muster route root > root.pem")
        <pre class="well" tabindex="0">${view.root()}</pre>
      </div>
    </section>
  @endif
  <section class="section">
    @template.heading(title = "Settings", note = "of muster swarm update")
    @template.facts(facts = view.settings())
  </section>
`)
