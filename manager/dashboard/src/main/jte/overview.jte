@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.chart.ChartPanel
@import dev.muster.manager.dashboard.view.cluster.Overview
@import dev.muster.rpc.UserRole
@import java.util.Optional
@param Frame frame
@param Overview view
@param Optional<ChartPanel> traffic
!{var calm = view.problems().isEmpty();}
@template.frame(frame = frame, actions = view.isEmpty() ? null : @`
  @if(frame.freshness().readOnly())
    <a class="btn" href="/health">See which managers respond</a>
  @else
    @template.action(
      frame = frame, role = UserRole.OPERATOR, text = "Deploy a stack", href = "/deploy", css = calm ? "primary" : "")
  @endif
`, content = @`
  @template.unknownParameters(unknown = view.unknown())
  @template.problems(frame = frame, problems = view.problems(), note = view.severities(), primary = true, footer = @`
    @if(view.moreProblems() > 0)
      <footer>
        ${view.moreProblems()} more are not shown. <a href="/services?state=failing">All services with problems</a>
      </footer>
    @endif
  `)
  @template.gettingStarted(frame = frame, steps = view.steps(), primary = calm && view.isEmpty())
  @if(traffic.isPresent())
    @template.charts(title = "Traffic", panel = traffic.get(), note = @`All routes`)
  @endif
  @if(!view.updates().isEmpty())
    <section class="section">
      @template.heading(title = "Updates")
      <div class="updates">
        @for(var update : view.updates())
          <b><a href="/services/${update.service()}">${update.service()}</a> ${update.version()}</b>
          <span class="nowrap">
            !{var slots = update.view().slots();}
            @if(slots.size() <= 12)
              @for(var slot : slots)<i class="mark ${slot.mark().css()}"
                                       title="${slot.name()} ${slot.word()}"></i>@endfor
            @endif
          </span>
          <span class="muted">
            ${update.view().progress()}@if(!update.view().risk().isEmpty()). ${update.view().risk()}@endif
          </span>
        @endfor
      </div>
    </section>
  @endif
  <div class="duo">
    @if(!view.isEmpty())
      @template.tasksByNode(view = view)
    @endif
    @template.recentDeploys(deploys = view.deploys())
  </div>
`)
