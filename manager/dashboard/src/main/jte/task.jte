@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.task.TaskView
@import dev.muster.rpc.UserRole
@import java.util.Map
@param Frame frame
@param TaskView view
@template.frame(
  frame = frame,
  name = view.name(),
  crumb = @`
    @if(!view.service().isEmpty())
      <li><a href="/services/${view.service()}">${view.service()}</a></li>
    @endif
    <li>${view.name()}</li>
  `,
  actions = @`
    @if(view.hasContainer())
      <a class="btn" href="/logs?task=${view.id()}">Logs</a>
    @endif
    @if(view.runs() && frame.may(UserRole.OPERATOR))
      <a class="btn" href="/shell/${view.id()}" target="_blank">Shell</a>
      <a class="btn" href="/tasks/${view.id()}/files">Files</a>
    @endif
    <button id="open-replace" data-dialog="replace"
            disabled="${!view.refusal().isEmpty() || !frame.may(UserRole.RESPONDER)}">Replace this task…</button>
    @if(!view.refusal().isEmpty())
      <span class="muted">${view.refusal()}</span>
    @elseif(!frame.may(UserRole.RESPONDER))
      <span class="muted">this needs the role responder</span>
    @endif
  `,
  content = @`
    <section class="section">
      @template.heading(title = "Task")
      <dl class="diff">
        <dt>ID</dt>
        <dd class="mono">${view.id()}</dd>
        @if(!view.node().isEmpty())
          <dt>Node</dt>
          <dd><a href="/nodes/${view.task().getNodeId()}">${view.node()}</a></dd>
        @endif
        <dt>Image</dt>
        <dd>${view.image()}</dd>
        <dt>Revision</dt>
        <dd>${view.revision()}</dd>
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
          <p><a href="/logs?task=${view.id()}">All lines</a></p>
        </header>
        <ol class="well lines" id="task-lines" tabindex="0" aria-label="Last lines of the task"
            data-lines="/lines?${view.runs() ? "follow=1&" : ""}tail=20&amp;task=${view.id()}"></ol>
      </section>
    @endif
    @if(view.charts().isPresent())
      @template.charts(title = "Usage", panel = view.charts().get(), note = @`in the last 15 minutes`)
    @endif
    @if(!view.addresses().isEmpty() || !view.ports().isEmpty())
      <section class="section">
        @template.heading(title = "Addresses", note = view.runs() ? "" : "not in use now")
        <dl class="diff">
          @for(var address : view.addresses())
            <dt><a href="/networks/${address.network()}">${address.network()}</a></dt>
            <dd class="mono">${address.addresses()}</dd>
          @endfor
          @for(var port : view.ports())
            <dt>Host port</dt>
            <dd class="mono">${port}</dd>
          @endfor
        </dl>
      </section>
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
