@import dev.muster.manager.dashboard.view.Fix
@import dev.muster.manager.dashboard.view.Frame
@param Frame frame
@param Fix fix
@param String css = null
@if(fix.dialog().isEmpty() || !frame.may(fix.role()))
  @template.action(frame = frame, role = fix.role(), text = fix.label(), href = fix.address(), css = css)
@else
  <button class="${css}" data-remote-dialog="${fix.dialog()}" data-from="${fix.address()}">${fix.label()}</button>
@endif
