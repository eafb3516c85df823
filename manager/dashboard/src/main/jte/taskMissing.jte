@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.task.MissingTaskView
@param Frame frame
@param MissingTaskView view
@template.frame(
  frame = frame,
  actions = @`
    @if(view.service().isEmpty())
      <a class="btn" href="/services">All services</a>
    @else
      <a class="btn" href="/services/${view.service()}">The tasks of this service</a>
    @endif
  `,
  content = @`
    <section class="section">
      @template.heading(title = "Tip")
      <p>An address such as <code>/tasks/web.2</code> always shows the current task of that slot.</p>
    </section>
  `)
