@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.chart.ChartPanel
@import dev.muster.manager.dashboard.view.cluster.Overview
@import dev.muster.rpc.UserRole
@import java.util.Optional
@param Frame frame
@param Overview view
@param Optional<ChartPanel> traffic
@template.frame(frame = frame, content = @`
  @template.unknownParameters(unknown = view.unknown())
  @if(!frame.hasAccounts() && frame.may(UserRole.ADMIN))
    @template.firstAccount()
  @endif
  @if(view.isEmpty())
    @template.gettingStarted()
  @endif
  @template.problems(frame = frame, problems = view.problems())
  @if(view.moreProblems() > 0)
    <section class="section">
      <header></header>
      <p>And ${view.moreProblems()} more. <a href="/services?state=failing">See all services with problems</a></p>
    </section>
  @endif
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
  @if(view.taskGrid().isPresent() && !view.isEmpty())
    <section class="section">
      <header>
        <h2>Tasks by node</h2>
        <p>${view.tasks()}. Bars: used, with a tick at what is reserved.</p>
      </header>
      <div>
        @template.taskGrid(grid = view.taskGrid().get())
      </div>
    </section>
  @endif
  @if(view.nodeColumns().isPresent())
    !{var nodeColumns = view.nodeColumns().get();}
    <section class="section">
      <header>
        <h2>Tasks by node</h2>
        <p>${view.tasks()}.</p>
        <p>
          Each column is a node, and each dot is
          @if(nodeColumns.tasksPerDot() > 1)
            ${nodeColumns.tasksPerDot()} of its tasks, or one task with a problem.
          @else
            one of its tasks.
          @endif
          Problems are on the left.
        </p>
        @if(!view.groups().isEmpty())
          <p>
            By
            @for(var group : view.groups())
              <a href="${view.query().with("group", group)}">${group.substring(12)}</a>
            @endfor
          </p>
        @endif
        <p><b id="highlighted">${nodeColumns.highlighted()}</b></p>
      </header>
      @template.nodeColumns(nodeColumns = nodeColumns)
    </section>
  @endif
  <section class="section">
    @template.heading(title = "Managers")
    @if(frame.freshness().readOnly())
      <p>There is no majority, and no leader. <a href="/health">See which managers respond</a></p>
    @else
      <p>${view.managers()} <span class="muted">${view.tolerance()}</span></p>
    @endif
  </section>
`)
