@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.rpc.UserRole
@param Frame frame
@param String key
@param String shown
@param String text
<%-- The end of a form whose action first shows its plan: see SettingsPlan. --%>
<input type="hidden" name="form" value="${key}">
<input type="hidden" name="shown" value="${shown}">
<input type="hidden" name="review" value="1">
<p class="error mistake" role="alert" hidden></p>
<div class="actions">
  @if(frame.may(UserRole.ADMIN))
    <button aria-label="Review ${text}">Review…</button>
    <button type="reset" class="quiet">Discard</button>
    <span class="muted working">Waiting for the result…</span>
  @else
    <span class="muted">Changing this needs the role admin.</span>
  @endif
</div>
