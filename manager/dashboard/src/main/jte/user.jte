@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.user.UserView
@param Frame frame
@param UserView view
@template.frame(
  frame = frame,
  name = view.user().name(),
  actions = @`<button class="primary" data-dialog="role">Change role…</button>`,
  menu = @`
    <button data-dialog="link">New password…</button>
    @if(view.user().secondFactor())
      <button data-dialog="reset-factor">Reset the second factor…</button>
    @endif
    <button data-dialog="sign-out">Sign out everywhere…</button>
    <hr>
    <button class="danger" data-dialog="remove">Remove…</button>
  `,
  content = @`
    @template.sessions(list = view.sessions(), path = "/do/end-session")
    <section class="section">
      <header>
        <h2>Changes</h2>
        <p>by ${view.user().name()}, newest first</p>
      </header>
      <div class="stack">
        @if(view.done().isEmpty())
          <p class="muted">There are none yet.</p>
        @else
          @template.auditEntries(entries = view.done())
          <p><a href="/audit?actor=${view.user().name()}">Show all</a></p>
        @endif
      </div>
    </section>
    @template.dialog(
      id = "role",
      path = "/do/user-role",
      title = "Which role should " + view.user().name() + " have?",
      command = "muster user role " + view.user().name() + " {role}",
      button = "Change",
      fields = view.fields(),
      content = @`
        <p>Changing the role signs ${view.user().name()} out everywhere.</p>
        @template.roles(role = view.user().role())
      `)
    @template.dialog(
      id = "link",
      path = "/do/invite",
      title = "Let " + view.user().name() + " choose a new password?",
      command = "muster user passwd " + view.user().name(),
      button = "Create a link",
      fields = view.fields(),
      content = @`
        <p>
          You get a link that works once within a day. Until it is used, the old password works.
          ${view.user().secondFactor() ? "The second factor stays." : ""}
        </p>
      `)
    @if(view.user().secondFactor())
      @template.dialog(
        id = "reset-factor",
        path = "/do/reset-second-factor",
        title = "Reset the second factor of " + view.user().name() + "?",
        command = "muster user reset-factor " + view.user().name(),
        button = "Reset",
        fields = view.fields(),
        content = @`
          <p>
            The app's codes and the recovery codes stop working, and ${view.user().name()} is signed out everywhere.
            Whoever knows the password can then sign in, so make sure who is asking.
          </p>
        `)
    @endif
    @template.dialog(
      id = "sign-out",
      path = "/do/sign-out",
      title = "Sign " + view.user().name() + " out everywhere?",
      command = "muster user logout " + view.user().name(),
      button = "Sign out",
      fields = view.fields(),
      content = @`<p>Shells and logs that are open end.</p>`)
    @template.dialog(
      id = "remove",
      path = "/do/remove-user",
      title = "Remove the account of " + view.user().name() + "?",
      command = "muster user rm " + view.user().name(),
      button = "Remove",
      fields = view.fields(),
      content = @`
        <p>The actions of ${view.user().name()} stay in the audit log.</p>
        @template.confirmation(label = "Type the name")
      `)
  `)
