@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.NavItem
@param Frame frame
<nav class="side-bar" id="nav" popover aria-label="Pages">
  <a class="home" href="/">
    <svg viewBox="0 0 18 18" aria-hidden="true"><path d="M1 2h16v3H1zM1 7h3v9H1zM7.5 7h3v9h-3zM14 7h3v9h-3z"/></svg>
    <span title="${frame.cluster()}">${frame.cluster()}</span>
  </a>
  <button class="find" data-search>@template.icon(name = "search") Search <kbd>Ctrl K</kbd></button>
  !{var group = "";}
  @for(var item : NavItem.of(frame.role()))
    @if(!item.group().equals(group))
      !{group = item.group();}
      <p>${group}</p>
    @endif
    <a href="${item.address()}" aria-current="${frame.isUnder(item) ? "page" : null}" data-go="${item.key()}">
      @template.icon(name = item.icon())
      ${item.text()}
      @template.counter(counter = frame.counter(item))
    </a>
  @endfor
  <a class="account" href="/account" title="Your account">
    @template.icon(name = "users")
    <span><span id="user"></span> <small>${frame.role().word()}</small></span>
  </a>
</nav>
