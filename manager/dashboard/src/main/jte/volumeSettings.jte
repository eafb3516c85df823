@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.Query
@import dev.muster.manager.dashboard.view.volume.VolumeSettingsView
@param Frame frame
@param VolumeSettingsView view
@template.frame(
  frame = frame,
  crumb = @`<li><a href="/volumes/${Query.encoded(view.name())}">${view.name()}</a></li><li>Settings</li>`,
  content = @`
    @if(view.form().isPresent())
      @template.form(form = view.form().get())
    @endif
  `)
