@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.user.UsersView
@import java.util.Map
@param Frame frame
@param UsersView view
@template.frame(
  frame = frame,
  actions = @`<button class="primary" data-dialog="add">Add a user…</button>`,
  content = @`
    <section class="section">
      @template.heading(title = "People")
      <div class="stack">
        @template.filter(filter = view.users().filter(), what = "name, role, address")
        @if(!view.users().rows().isEmpty())
          @template.table(head = @`
            <th>Name</th>
            <th>Role</th>
            <th>Second factor</th>
            <th class="num">Last login</th>
            <th class="num">Account since</th>
            <th><span class="sr-only">Action</span></th>
          `, rows = @`
            @for(var row : view.users().rows())
              <tr>
                <th scope="row"><a href="/users/${row.name()}">${row.name()}</a></th>
                <td>${row.role()}</td>
                <td data-label="Second factor">${row.secondFactor() ? "yes" : "no"}</td>
                <td class="num" data-label="Last login">
                  @if(row.lastLogin().isPresent())
                    @template.age(age = row.lastLogin().get()) ago
                  @else
                    <span class="muted">never</span>
                  @endif
                </td>
                <td class="num" data-label="Account since">${row.created().dateTime()}</td>
                <td class="num">
                  <button class="plain" data-remote-dialog="role"
                          data-from="/users/${row.name()}">Change role…</button>
                </td>
              </tr>
            @endfor
          `)
        @endif
        @template.pager(page = view.users(), what = "people")
      </div>
    </section>
    <section class="section">
      @template.heading(title = "Second factor")
      <div class="actions">
        @if(view.factorRequired())
          <p>It is required. Users with a password who have none must set it up when they sign in.</p>
          <button data-dialog="optional-factor">Make it optional…</button>
        @else
          <p>It is optional. Users with a password set it up on their account page.</p>
          <button data-dialog="require-factor">Require it…</button>
        @endif
      </div>
    </section>
    @if(view.factorRequired())
      @template.dialog(
        id = "optional-factor",
        path = "/do/optional-second-factor",
        title = "Make the second factor optional?",
        command = "muster user factor optional",
        button = "Make it optional",
        content = @`<p>Users who have one keep it, and can turn it off. The others sign in with a password alone.</p>`)
    @else
      @template.dialog(
        id = "require-factor",
        path = "/do/require-second-factor",
        title = "Require a second factor?",
        command = "muster user factor required",
        button = "Require",
        content = @`
          @if(!view.withoutFactor().isEmpty())
            <p>
              These users are signed out now, and must set it up when they sign in:
              ${String.join(", ", view.withoutFactor())}.
            </p>
          @endif
          <p>It does not apply to links from <code>muster dashboard</code>, an identity provider, or a proxy.</p>
        `)
    @endif
    @template.sessions(list = view.sessions(), path = "/do/end-session", named = true)
    <section class="section">
      @template.heading(title = "Links")
      <div class="actions">
        <p>
          A link from <code>muster dashboard</code> signs in as root, an admin without an account.
          <a href="/audit?actor=root&amp;action=Login">Logins by link</a>
        </p>
        <button data-dialog="end-links">Sign out root…</button>
      </div>
    </section>
    @template.dialog(
      id = "end-links",
      path = "/do/sign-out",
      title = "End all sessions that began with a link?",
      command = "muster user logout root",
      button = "Sign out",
      fields = Map.of("user", "root"),
      content = @`<p>If you signed in with a link, your session ends too.</p>`)
    @template.clients(list = view.clients())
    @template.roleList()
    @template.dialog(
      id = "add",
      path = "/do/add-user",
      title = "Add a user",
      command = "muster user add --role {role} {user}",
      button = "Add",
      content = @`
        <label>Name <input name="user" autocomplete="off" required></label>
        @template.roles(role = "viewer")
        <label>
          Password
          <input name="password" type="password" autocomplete="new-password" placeholder="empty: create a link instead">
        </label>
        <p class="muted">With a link, which works once within a day, people choose their password themselves.</p>
      `)
  `)
