@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.rpc.UserRole
@import gg.jte.Content
@param Frame frame
@param Content content
@param Content crumb = null
@param Content acts = null
<a class="skip" href="#main">Skip to content</a>
<header class="top">
  <a class="home" href="/"><svg viewBox="0 0 18 18" aria-hidden="true"><path d="M1 2h16v3H1zM1 7h3v9H1zM7.5 7h3v9h-3zM14 7h3v9h-3z"/></svg>${frame.cluster()}</a>
  <button class="menu" popovertarget="nav">Menu</button>
  <nav id="nav" popover aria-label="Pages">
    <a href="/" aria-current="${frame.page().isEmpty() ? "page" : null}" data-go="o">Overview</a>
    <a href="/services" aria-current="${frame.page().equals("services") ? "page" : null}" data-go="s">Services@if(frame.services() > 0) <i class="m bad"></i><b>${frame.services()}<span class="vh"> need attention</span></b>@endif</a>
    <a href="/nodes" aria-current="${frame.page().equals("nodes") ? "page" : null}" data-go="n">Nodes@if(frame.nodes() > 0) <i class="m bad"></i><b>${frame.nodes()}<span class="vh"> down</span></b>@endif</a>
    <a href="/stacks" aria-current="${frame.page().equals("stacks") ? "page" : null}" data-go="t">Stacks</a>
    <a href="/logs" aria-current="${frame.page().equals("logs") ? "page" : null}" data-go="l">Logs</a>
    <a href="/health" aria-current="${frame.page().equals("health") ? "page" : null}" data-go="h">Health</a>
    <a href="/networks" aria-current="${frame.page().equals("networks") ? "page" : null}">Networks</a>
    <a href="/secrets" aria-current="${frame.page().equals("secrets") ? "page" : null}">Secrets</a>
    <a href="/configs" aria-current="${frame.page().equals("configs") ? "page" : null}">Configs</a>
    <a href="/volumes" aria-current="${frame.page().equals("volumes") ? "page" : null}">Volumes</a>
    @if(frame.may(UserRole.ADMIN))<a href="/users" aria-current="${frame.page().equals("users") ? "page" : null}">Users</a>
    <a href="/audit" aria-current="${frame.page().equals("audit") ? "page" : null}">Audit</a>@endif
  </nav>
  <p class="now" title="This page follows the cluster. Served by ${frame.host()}."><span id="live">${frame.standing().closed() ? "as of" : "live"}</span> <time datetime="${frame.now().exact()}">${frame.now().clock()}</time> <span>UTC</span></p>
</header>
@template.standing(standing = frame.standing())
<main id="main" data-title="${frame.say().title()} · ${frame.cluster()}" data-mark="${frame.say().mark().css()}">
<header class="say">
  <i class="m ${frame.say().mark().css()}"></i>
  <div>
    @if(crumb != null)<p class="crumb">${crumb}</p>@endif
    <h1>${frame.say().sentence()}</h1>
    @if(!frame.say().more().isEmpty())<p>${frame.say().more()}</p>@endif
    @if(acts != null)<div class="acts">${acts}</div>@endif
  </div>
</header>
${content}
</main>
<div class="toast" role="status" hidden><span></span><button class="plain"></button></div>
<footer class="foot">
  <p class="keys"><span><kbd>/</kbd> filter</span><span><kbd>g</kbd> then a letter: go</span><span><kbd>j k</kbd> rows</span><span><kbd>?</kbd> all keys</span></p>
  <span>signed in as <span id="who"></span>, role ${frame.role().word()}</span>
  <fieldset class="theme" data-keep><legend class="vh">Colours</legend>
    <label><input type="radio" name="theme" id="theme-system" checked> as the system</label>
    <label><input type="radio" name="theme" id="theme-light"> light</label>
    <label><input type="radio" name="theme" id="theme-dark"> dark</label>
  </fieldset>
  <button class="plain" data-do="logout">Sign out</button>
</footer>
@template.keys()
