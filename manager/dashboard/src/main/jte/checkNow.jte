@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.rpc.UserRole
@param Frame frame
@param String stack
@param String css = null
<form id="check-now" data-path="/do/check-repository">
  <input type="hidden" name="stack" value="${stack}">
  @template.action(frame = frame, role = UserRole.OPERATOR, text = "Check now", css = css)
</form>
