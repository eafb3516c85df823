@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.service.ServiceView
@param Frame frame
@param ServiceView view
@template.serviceHead(frame = frame, head = view.head(), tab = "Overview", content = @`
  @template.problems(frame = frame, problems = view.head().problems())
  @if(view.why().isPresent())
    @template.why(frame = frame, why = view.why().get())
  @endif
  @if(view.head().canary().isPresent())
    @template.canary(canary = view.head().canary().get(), since = view.head().update().map(one -> one.since()).orElse(""))
  @elseif(view.head().update().isPresent())
    !{var update = view.head().update().get();}
    <section class="section">
      <header>
        <h2>${update.noun().equals("rollback") ? "Rollback" : "Update"}</h2>
        <p>${update.since()}</p>
      </header>
      <div class="stack">
        @if(update.paused())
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
  @if(view.sharedImage().isPresent())
    !{var image = view.sharedImage().get();}
    <section class="section">
      @template.heading(title = "Shared image")
      <div class="stack images">
        <p><a href="${image.link()}">${image.name()}</a> ${image.text()}</p>
        @if(!image.command().isEmpty())
          @template.command(text = image.command())
        @endif
      </div>
    </section>
  @endif
  @if(!view.head().automation().facts().isEmpty())
    <section class="section">
      @template.heading(title = "Automation")
      @template.facts(facts = view.head().automation().facts())
    </section>
  @endif
  @if(!view.runs().isEmpty())
    @template.runs(runs = view.runs())
  @endif
  @if(!view.routes().routes().isEmpty())
    <section class="section">
      @template.heading(title = "Routes")
      @template.routeTable(routes = view.routes().routes(), withService = false)
    </section>
    <section class="section">
      @template.heading(title = "Traffic", note = "of all its routes in the last minute")
      @if(view.routes().traffic().isEmpty())
        <p class="muted">No requests were reported.</p>
      @else
        @template.facts(facts = view.routes().traffic())
      @endif
    </section>
  @endif
  @if(!view.use().charts().isEmpty())
    <section class="section">
      <header>
        <h2>Usage</h2>
        <p>of each task in the last 15 minutes@if(view.use().left() > 0), of those that use most@endif</p>
      </header>
      <div class="charts">
        @for(var chart : view.use().charts())
          @template.chart(chart = chart)
        @endfor
      </div>
    </section>
  @endif
`)
