@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.service.ServiceLogsView
@param Frame frame
@param ServiceLogsView view
@template.serviceHead(frame = frame, head = view.head(), tab = "Logs", content = @`
  @template.logLines(view = view.logs())
`)
