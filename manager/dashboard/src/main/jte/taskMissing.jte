@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.task.MissingTaskView
@param Frame frame
@param MissingTaskView view
@template.frame(
  frame = frame,
  actions = @`
    @if(view.service().isEmpty())
      <a class="btn primary" href="/services">All services</a>
    @else
      <a class="btn primary" href="/services/${view.service()}/tasks">The tasks of this service</a>
    @endif
  `,
  content = @`
    <p class="muted">An address such as <code>/tasks/web.2</code> always shows the current task of that slot.</p>
  `)
