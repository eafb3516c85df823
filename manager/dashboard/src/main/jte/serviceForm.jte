@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.service.ServiceFormView
@param Frame frame
@param ServiceFormView view
@if(view.head().isPresent())
  @template.serviceHead(frame = frame, head = view.head().get(), tab = "Settings", content = @`
    @template.form(form = view.form())
  `)
@else
  @template.frame(frame = frame, crumb = @`<li>Create</li>`, content = @`@template.form(form = view.form())`)
@endif
