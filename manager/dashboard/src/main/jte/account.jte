@import dev.muster.manager.dashboard.session.Reader.Way
@import dev.muster.manager.dashboard.view.user.AccountView
@import dev.muster.manager.dashboard.view.Frame
@param Frame frame
@param AccountView view
@template.frame(
  frame = frame,
  crumb = @`<li>Your account</li>`,
  actions = @`<button data-do="logout">Sign out</button>`,
  content = @`
    <section class="section">
      @template.heading(title = "This browser")
      <div class="actions">
        <fieldset class="switch" data-keep>
          <legend class="sr-only">Theme</legend>
          <label><input type="radio" name="theme" id="theme-system"> System theme</label>
          <label><input type="radio" name="theme" id="theme-light"> Light</label>
          <label><input type="radio" name="theme" id="theme-dark"> Dark</label>
        </fieldset>
        <p class="muted">Press <kbd>?</kbd> on any page to see the keyboard shortcuts.</p>
      </div>
    </section>
    <section class="section">
      @template.heading(title = "Password")
      <div class="actions">
        @if(view.way() == Way.PASSWORD)
          <button id="open-password" data-dialog="password">Change password…</button>
        @elseif(view.way() == Way.LINK)
          <p>
            You signed in with a link from <code>muster dashboard</code>, so you have no account and no password.
            You can create an account on the page <a href="/users">Users</a>.
          </p>
        @elseif(view.way() == Way.PROVIDER)
          <p>
            Your identity provider has signed you in: change your password there. Your role comes from your groups
            there, as they were when you signed in.
          </p>
        @else
          <p>
            The proxy in front of this dashboard has signed you in: change your password and sign out there. Your
            role comes from the groups that it sends. The cluster has no list of your sign-ins.
          </p>
        @endif
      </div>
    </section>
    @if(view.way() == Way.PASSWORD)
      @template.ownFactor(view = view)
    @endif
    @if(view.way() != Way.PROXY)
      @template.sessions(
        list = view.sessions(),
        path = view.way() == Way.LINK ? "/do/end-session" : "/do/end-own-session")
    @endif
    @template.roleList()
    @if(view.way() == Way.PASSWORD)
      @template.dialog(
        id = "password",
        path = "/do/own-password",
        title = "Change your password",
        command = "",
        button = "Change",
        fields = view.fields(),
        content = @`
          <label>
            Current password <input name="present" type="password" autocomplete="current-password" required>
          </label>
          <label>
            New password <input name="password" type="password" autocomplete="new-password" minlength="12" required>
          </label>
          <label>New password again <input name="again" type="password" autocomplete="new-password" required></label>
          <p class="muted">This browser stays signed in. Your other sign-ins end.</p>
        `)
    @endif
  `)
