@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.rpc.UserRole
@param Frame frame
@param UserRole role
@param String text
@param String dialog = null
@param String href = null
@param String form = null
@param String css = null
@param String blocked = ""
<%-- Opens a dialog, follows a link, or else submits its form. If it cannot be used, it is disabled and says why. --%>
!{var reason = frame.may(role) ? blocked : "Needs the role " + role.word();}
@if(!reason.isEmpty())
  <button type="button" class="${css}" title="${reason}" disabled>${text} <small>${reason}</small></button>
@elseif(href != null)
  <a class="btn ${css}" href="${href}">${text}</a>
@else
  <button type="${dialog == null ? "submit" : "button"}" class="${css}" data-dialog="${dialog}"
          form="${form}">${text}</button>
@endif
