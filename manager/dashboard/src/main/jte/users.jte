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
            <th class="num">Last login</th>
            <th class="num">Account since</th>
            <th><span class="sr-only">Action</span></th>
          `, rows = @`
            @for(var row : view.users().rows())
              <tr>
                <th scope="row"><a href="/users/${row.name()}">${row.name()}</a></th>
                <td>${row.role()}</td>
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
