@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.service.ServiceHead
@import dev.muster.manager.dashboard.view.service.ServiceMenu.Item
@import dev.muster.manager.dashboard.view.service.ServiceMenu.Opens
@param Frame frame
@param ServiceHead head
@param Item item
@param String css
@if(item.opens() == Opens.DIALOG)
  @template.action(
    frame = frame, role = item.role(), text = item.text(), css = css, dialog = item.id(), blocked = item.blocked())
@elseif(item.opens() == Opens.SETTINGS)
  !{var href = "/services/" + head.name() + "/settings" + (item.target().isEmpty() ? "" : "#" + item.target());}
  @template.action(frame = frame, role = item.role(), text = item.text(), css = css, href = href)
@else
  <form id="${item.id()}" data-dialog-from="${item.opens() == Opens.PLAN ? item.target() : null}"
        data-path="${item.opens() == Opens.NOTHING ? item.target() : null}">
    @template.fields(fields = head.fields())
    @template.action(frame = frame, role = item.role(), text = item.text(), css = css)
  </form>
@endif
