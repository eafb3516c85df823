@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.rpc.UserRole
@import gg.jte.Content
@param Frame frame
@param Content content
@param Content crumb = null
@param Content actions = null
<a class="skip" href="#main">Skip to content</a>
<header class="topbar">
  <a class="home" href="/">
    <svg viewBox="0 0 18 18" aria-hidden="true"><path d="M1 2h16v3H1zM1 7h3v9H1zM7.5 7h3v9h-3zM14 7h3v9h-3z"/></svg>
    <span title="${frame.cluster()}">${frame.cluster()}</span>
  </a>
  <button class="menu" popovertarget="nav">Menu</button>
  <nav id="nav" popover aria-label="Pages">
    @template.navLink(frame = frame, page = "", text = "Overview", key = "o")
    @template.navLink(
      frame = frame,
      page = "services",
      text = "Services",
      key = "s",
      problems = frame.services(),
      problem = "need attention")
    @template.navLink(
      frame = frame,
      page = "nodes",
      text = "Nodes",
      key = "n",
      problems = frame.nodes(),
      problem = "down")
    @template.navLink(frame = frame, page = "stacks", text = "Stacks", key = "t")
    @template.navLink(
      frame = frame,
      page = "routes",
      text = "Routes",
      key = "r",
      problems = frame.routes(),
      problem = "need attention")
    @template.navLink(frame = frame, page = "logs", text = "Logs", key = "l")
    @template.navLink(frame = frame, page = "health", text = "Health", key = "h")
    @template.navLink(frame = frame, page = "networks", text = "Networks")
    @template.navLink(frame = frame, page = "secrets", text = "Secrets")
    @template.navLink(frame = frame, page = "configs", text = "Configs")
    @template.navLink(frame = frame, page = "volumes", text = "Volumes")
    @template.navLink(frame = frame, page = "images", text = "Images")
    @template.navLink(frame = frame, page = "registries", text = "Registries")
    @if(frame.may(UserRole.ADMIN))
      @template.navLink(frame = frame, page = "users", text = "Users")
      @template.navLink(frame = frame, page = "audit", text = "Audit")
    @endif
  </nav>
  <p class="clock" title="This page updates automatically. Served by ${frame.host()}.">
    <span id="live">${frame.freshness().readOnly() ? "as of" : "live"}</span>
    <%-- Pages.send finds the clock by this line. --%>
    <time datetime="${frame.now().exact()}">${frame.now().clock()}</time> <span>UTC</span>
  </p>
</header>
@template.banner(freshness = frame.freshness())
<main id="main" tabindex="-1" data-title="${frame.summary().title()} · ${frame.cluster()}"
      data-mark="${frame.summary().mark().css()}">
  <header class="summary">
    <i class="mark ${frame.summary().mark().css()}"></i>
    <div>
      @if(crumb != null)
        <p class="breadcrumb">${crumb}</p>
      @endif
      <h1>${frame.summary().sentence()}</h1>
      @if(!frame.summary().more().isEmpty())
        <p>${frame.summary().more()}</p>
      @endif
      @if(actions != null)
        <div class="actions">${actions}</div>
      @endif
    </div>
  </header>
  ${content}
</main>
<div class="toast" role="status" hidden>
  <span></span>
  <button class="plain"></button>
</div>
<footer class="footer">
  <p class="keys">
    <span><kbd>/</kbd> filter</span>
    <span><kbd>g</kbd> then a letter: go</span>
    <span><kbd>j k</kbd> rows</span>
    <span><kbd>?</kbd> all keys</span>
  </p>
  <span>signed in as <a id="user" href="/account" title="Your account"></a>, role ${frame.role().word()}</span>
  <fieldset class="theme" data-keep>
    <legend class="sr-only">Theme</legend>
    <label><input type="radio" name="theme" id="theme-system" checked> system</label>
    <label><input type="radio" name="theme" id="theme-light"> light</label>
    <label><input type="radio" name="theme" id="theme-dark"> dark</label>
  </fieldset>
  <button class="plain" data-do="logout">Sign out</button>
</footer>
@template.keys()
