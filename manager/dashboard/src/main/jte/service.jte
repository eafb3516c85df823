@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.chart.ChartPanel
@import dev.muster.manager.dashboard.view.service.CanaryComparison
@import dev.muster.manager.dashboard.view.service.ServiceView
@import java.util.Optional
@param Frame frame
@param ServiceView view
@param ChartPanel charts
@param Optional<CanaryComparison> canary
@template.serviceHead(frame = frame, head = view.head(), tab = "Overview", content = @`
  @template.problems(frame = frame, problems = view.head().problems())
  @if(view.why().isPresent())
    @template.why(frame = frame, why = view.why().get())
  @endif
  @if(view.step().isPresent())
    !{var step = view.step().get();}
    <section class="section">
      <header>
        <h2>Hook</h2>
        <a class="end" href="/logs?task=${step.task()}">Read its log</a>
      </header>
      <div class="stack">
        <p><i class="mark ${step.awaited() ? "run" : "warn"}"></i> <b>${step.title()}</b> ${step.text()}</p>
      </div>
    </section>
  @endif
  @if(canary.isPresent())
    @template.canary(frame = frame, head = view.head(), canary = canary.get())
  @elseif(view.head().update().isPresent())
    !{var update = view.head().update().get();}
    <section class="section">
      <header>
        <h2>${update.noun().equals("rollback") ? "Rollback" : "Update"}</h2>
        <p>${update.since()}</p>
      </header>
      <div class="stack">
        @if(update.paused() && !update.message().equals(view.summary().sentence()))
          @template.notice(text = @`<b>${update.message()}</b>`)
        @endif
        <ol class="slots">
          @for(var slot : update.slots())
            <li><i class="mark ${slot.mark().css()}"></i>${slot.name()} <span class="muted">${slot.word()}</span></li>
          @endfor
        </ol>
        <p>${update.progress()}. <span class="muted">${update.rule()}</span></p>
      </div>
    </section>
  @endif
  @if(!view.head().automation().facts().isEmpty())
    <section class="section">
      @template.heading(title = "Automation")
      @template.facts(facts = view.head().automation().facts())
    </section>
  @endif
  @if(!view.failovers().isEmpty())
    @template.failovers(rows = view.failovers())
  @endif
  @if(!view.runs().isEmpty())
    @template.runs(runs = view.runs())
  @endif
  !{var unrouted = view.routes().isEmpty() && !view.head().automation().scheduled();}
  @template.charts(title = "Metrics", panel = charts, note = !unrouted ? null : @`
    Requests are counted on routes. <a href="/services/${view.head().name()}/settings#routes">Add a route</a>
  `)
  @if(view.sharedImage().isPresent())
    !{var image = view.sharedImage().get();}
    <section class="section">
      @template.heading(title = "Shared image")
      <div class="stack images">
        <p><a href="${image.link()}">${image.name()}</a> ${image.text()}</p>
        @if(image.outdated())
          <p><a href="/services/${view.head().name()}/settings#image">Look up the tag again</a> to use it now.</p>
        @endif
      </div>
    </section>
  @endif
  @if(!view.routes().isEmpty())
    <section class="section">
      <header>
        <h2>Routes</h2>
        <a class="end" href="/services/${view.head().name()}/settings#routes">Change the routes</a>
      </header>
      @template.routeTable(routes = view.routes(), withService = false)
    </section>
  @endif
`)
