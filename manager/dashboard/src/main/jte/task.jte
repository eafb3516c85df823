@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.task.TaskView
@import dev.muster.rpc.UserRole
@import java.util.Map
@param Frame frame
@param TaskView view
!{var shell = view.runs() && frame.may(UserRole.OPERATOR);}
!{var logs = "/logs?task=" + view.id();}
@template.frame(
  frame = frame,
  name = view.name(),
  crumb = @`
    @if(!view.service().isEmpty())
      <li><a href="/services/${view.service()}/tasks">${view.service()}</a></li>
    @endif
    <li>${view.name()}</li>
  `,
  about = @`
    @if(!view.node().isEmpty())
      <span>@template.icon(name = "nodes")<a href="/nodes/${view.task().getNodeId()}">${view.node()}</a></span>
    @endif
    <span>@template.icon(name = "images")${view.image()}</span>
    <span>@template.icon(name = "audit")Revision ${view.revision()}</span>
  `,
  actions = @`
    @if(shell)
      <a class="btn primary" href="/shell/${view.id()}" target="_blank">Open a shell</a>
    @elseif(view.hasContainer())
      <a class="btn primary" href="${logs}">Read the logs</a>
    @endif
  `,
  menu = @`
    !{var idle = view.runs() ? "" : "Its container does not run";}
    @if(shell)
      <a class="btn" href="${logs}">Read the logs</a>
    @else
      @template.action(frame = frame, role = UserRole.OPERATOR, text = "Open a shell", blocked = idle)
    @endif
    @template.action(
      frame = frame, role = UserRole.OPERATOR, text = "Browse the files", href = "/tasks/" + view.id() + "/files",
      blocked = idle)
    <hr>
    @template.action(
      frame = frame, role = UserRole.RESPONDER, text = "Replace this task…", dialog = "replace",
      blocked = view.refusal())
  `,
  content = @`
    <div class="halves">
      <section class="section">
        @template.heading(title = "Task")
        <dl class="diff">
          <dt>ID</dt>
          <dd class="mono">${view.id()}</dd>
          @if(view.before().isPresent())
            <dt>Replaces</dt>
            <dd>
              <a class="mono" href="/tasks/${view.before().get().id()}">${view.before().get().id()}</a>
              <span class="muted">${view.before().get().state()}</span>
            </dd>
          @elseif(!view.task().getReplaces().isEmpty())
            <dt>Replaces</dt>
            <dd class="muted">a task that is no longer kept</dd>
          @endif
          @if(view.after().isPresent())
            <dt>Replaced by</dt>
            <dd>
              <a class="mono" href="/tasks/${view.after().get().id()}">${view.after().get().id()}</a>
              <span class="muted">${view.after().get().state()}</span>
            </dd>
          @endif
          @for(var address : view.addresses())
            <dt>${view.runs() ? "Address" : "Address, not in use"}</dt>
            <dd>
              <span class="mono">${address.addresses()}</span>
              in <a href="/networks/${address.network()}">${address.network()}</a>
            </dd>
          @endfor
          @for(var port : view.ports())
            <dt>${view.runs() ? "Host port" : "Host port, not in use"}</dt>
            <dd class="mono">${port}</dd>
          @endfor
        </dl>
      </section>
      <section class="section">
        @template.heading(title = "States", note = "and how long each took")
        <div class="stack">
          <ol class="timeline" id="states">
            @for(var step : view.steps().steps())
              <li>
                @template.clock(time = step.at())
                <i class="mark ${step.mark().css()}"></i>
                <span>${step.name()} <span class="muted">${step.took()}</span></span>
              </li>
            @endfor
          </ol>
          @if(!view.steps().note().isEmpty())
            <p class="muted">${view.steps().note()}</p>
          @endif
        </div>
      </section>
    </div>
    @if(view.hasContainer())
      <section class="section">
        @template.heading(title = "Health check", note = "newest first")
        <div id="task-health" data-keep="${view.id()}" data-task-part="/task/${view.id()}/health" data-repeat>
          <p class="muted">Asking ${view.node()}…</p>
        </div>
      </section>
      <section class="section">
        <header>
          <h2>Last lines</h2>
          <a class="end" href="${logs}">All lines</a>
        </header>
        <ol class="well lines" id="task-lines" tabindex="0" aria-label="Last lines of the task"
            data-lines="/lines?${view.runs() ? "follow=1&" : ""}tail=20&amp;task=${view.id()}"></ol>
      </section>
    @endif
    @if(view.charts().isPresent())
      @template.charts(title = "Usage", panel = view.charts().get(), note = @`in the last 15 minutes`)
    @endif
    @if(view.refusal().isEmpty() && frame.may(UserRole.RESPONDER))
      @template.dialog(
        id = "replace",
        path = "/do/replace-task",
        title = "Replace " + view.name() + "?",
        command = "muster service replace " + view.id(),
        button = "Replace",
        fields = Map.of("id", view.id()),
        content = @`
          <p>${view.order()} Files outside volumes are lost. This does not count as a failure.</p>
        `)
    @endif
  `)
