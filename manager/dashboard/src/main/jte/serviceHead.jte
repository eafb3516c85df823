@import dev.muster.api.text.LetterCase
@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.service.ServiceHead
@import dev.muster.manager.dashboard.view.service.ServiceMenu
@import dev.muster.rpc.UserRole
@import gg.jte.Content
@import java.util.List
@param Frame frame
@param ServiceHead head
@param String tab
@param Content content
<%-- The frame of all pages of a service. The tab Settings has the page's one filled button in its form. --%>
!{var home = "/services/" + head.name();}
@template.frame(
  frame = frame,
  name = head.name(),
  about = @`
    @for(var address : head.addresses())
      <span>
        @template.icon(name = "routes")
        @if(address.link().isEmpty())
          ${address.text()}
        @else
          <a href="${address.link()}" target="_blank" rel="noreferrer">${address.text()}</a>
        @endif
      </span>
    @endfor
    @if(!head.stack().isEmpty())
      <span>@template.icon(name = "stacks")<a href="/stacks/${head.stack()}">${head.stack()}</a></span>
    @endif
    <span>@template.icon(name = "images")${head.image()}</span>
    <span>@template.icon(name = "services")${head.tasks()}</span>
  `,
  actions = @`
    @if(!tab.equals("Settings") || head.menu().main().opens() != ServiceMenu.Opens.SETTINGS)
      @template.serviceAction(
        frame = frame, head = head, item = head.menu().main(), css = tab.equals("Settings") ? "" : "primary")
    @endif
  `,
  menu = @`
    @for(var group : head.menu().groups())
      @if(!group.equals(head.menu().groups().getFirst()))
        <hr>
      @endif
      @for(var item : group)
        @template.serviceAction(
          frame = frame, head = head, item = item, css = item.id().equals("remove") ? "danger" : "")
      @endfor
    @endfor
  `,
  tabs = @`
    @for(var one : List.of("Overview", "Tasks", "Logs", "Releases", "Settings"))
      <a href="${one.equals("Overview") ? home : home + "/" + LetterCase.lower(one)}"
         aria-current="${one.equals(tab) ? "page" : null}">${one}</a>
    @endfor
  `,
  content = @`
    ${content}
    @if(frame.may(UserRole.RESPONDER))
      @template.serviceDialogs(view = head)
    @endif
  `)
