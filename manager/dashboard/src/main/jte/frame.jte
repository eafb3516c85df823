@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.NavItem
@import gg.jte.Content
@param Frame frame
@param Content content
@param String name = ""
@param Content crumb = null
@param Content about = null
@param Content actions = null
@param Content menu = null
@param Content tabs = null
<%-- The page of an object has its name as the heading. Other pages have their summary there. --%>
<a class="skip" href="#main">Skip to content</a>
@template.sideBar(frame = frame)
<%-- Without ids, an update of the page would take one of these two for the other. --%>
<div class="sheet" id="sheet">
  <header class="top-bar">
    <button class="quiet" popovertarget="nav" aria-label="Menu">@template.icon(name = "menu")</button>
    <ol aria-label="Breadcrumb">
      @if(frame.place().isPresent())
        <li><a href="${frame.place().get().address()}">${frame.place().get().text()}</a></li>
      @endif
      @if(crumb != null)
        ${crumb}
      @elseif(!name.isEmpty())
        <li>${name}</li>
      @endif
    </ol>
    <p class="clock" title="This page updates automatically. Served by ${frame.host()}.">
      <span id="live">${frame.freshness().readOnly() ? "As of" : "Live"}</span>
      <%-- Pages.send finds the clock by this line. times.js puts the name of the local zone after it. --%>
      <time datetime="${frame.now().exact()}">${frame.now().clock()}</time> <span>UTC</span>
    </p>
    @if(frame.counter(NavItem.OVERVIEW).problems() > 0)
      <a href="/">@template.counter(counter = frame.counter(NavItem.OVERVIEW))</a>
    @endif
    <button class="quiet" data-search aria-label="Search">@template.icon(name = "search")</button>
  </header>
  @template.banner(freshness = frame.freshness())
  !{var summary = frame.summary();}
  <main id="main" tabindex="-1" data-title="${summary.title()} · ${frame.cluster()}"
        data-mark="${summary.mark().css()}">
    <header class="summary">
      @if(name.isEmpty())
        <div class="sentence"><i class="mark ${summary.mark().css()}"></i><h1>${summary.sentence()}</h1></div>
        <p id="explanation">${summary.more()}</p>
      @else
        <h1>${name}</h1>
        <p class="sentence">
          <i class="mark ${summary.mark().css()}"></i><b>${summary.sentence()}</b>
          <span id="explanation">${summary.more()}</span>
        </p>
      @endif
      @if(about != null)
        <p class="about">${about}</p>
      @endif
      @if(actions != null || menu != null)
        <div class="actions">
          ${actions}
          @if(menu != null)
            <details class="menu" id="menu">
              <summary class="btn" aria-label="More actions">@template.icon(name = "dots")</summary>
              <div>${menu}</div>
            </details>
          @endif
        </div>
      @endif
      @if(tabs != null)
        <nav class="tabs" aria-label="${name}">${tabs}</nav>
      @endif
    </header>
    ${content}
  </main>
</div>
<div class="toast" id="toast" role="status" hidden>
  <span></span>
  <button class="plain"></button>
</div>
<dialog id="search" aria-label="Search" data-keep>
  <header>
    @template.icon(name = "search")
    <input aria-label="Search" placeholder="Search names, hosts and actions" maxlength="200" autocomplete="off">
    <kbd>Esc</kbd>
  </header>
  <div aria-live="polite"></div>
</dialog>
@template.keys()
@template.icons()
