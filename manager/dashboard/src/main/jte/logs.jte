@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.logs.LogsView
@param Frame frame
@param LogsView view
@template.frame(frame = frame, content = @`
  @template.logLines(view = view)
`)
