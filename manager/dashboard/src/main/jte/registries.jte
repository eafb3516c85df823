@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.image.RegistriesView
@import dev.muster.rpc.UserRole
@import java.net.URLEncoder
@import java.nio.charset.StandardCharsets
@import java.util.Map
@param Frame frame
@param RegistriesView view
!{var may = frame.may(UserRole.OPERATOR);}
@template.frame(
  frame = frame,
  actions = view.showsForm() ? null : @`
    @template.action(
      frame = frame, role = UserRole.OPERATOR, text = "Add a login…", href = "/registries?add=1", css = "primary")
  `,
  about = @`<span>Rules for signed images are in the <a href="/settings#trust">settings</a>.</span>`,
  content = @`
    @if(view.showsForm())
      @template.registryForm(frame = frame, view = view)
    @endif
    @if(!view.logins().isEmpty())
      <section class="section">
        @template.heading(title = "Logins", note = "Passwords are never shown.")
        @template.table(css = "responsive logins", head = @`
          <th>Registry</th>
          <th>User</th>
          <th>Services</th>
          <th>Last check</th>
          <th><span class="sr-only">Action</span></th>
        `, rows = @`
          @for(var row : view.logins())
            !{var link = "/registries?registry=" + URLEncoder.encode(row.registry(), StandardCharsets.UTF_8);}
            <tr>
              <th scope="row">${row.registry()}</th>
              <td data-label="User">
                ${row.user()}
                @if(!row.helper().isEmpty())
                  <span class="muted">from the helper ${row.helper()}</span>
                @endif
              </td>
              <td data-label="Services">@template.usedBy(users = row.users())</td>
              <td data-label="Last check">
                @if(!row.error().isEmpty())
                  <i class="mark bad"></i> failed @template.age(age = row.checked()) ago: ${row.error()}
                  @if(row.succeeded().isPresent())
                    <p class="muted">Last accepted @template.age(age = row.succeeded().get()) ago.</p>
                  @endif
                @elseif(row.succeeded().isPresent())
                  <i class="mark ok"></i> accepted @template.age(age = row.succeeded().get()) ago
                @else
                  <i class="mark neutral"></i> not checked yet
                @endif
              </td>
              <td class="num">@if(may)
                <a href="${link}">Replace…</a>
                <button class="plain" data-dialog="remove-${row.serial()}">Remove…</button>
              @endif</td>
            </tr>
          @endfor
        `)
      </section>
    @endif
    @if(may)
      @for(var row : view.logins())
        @template.dialog(
          id = "remove-" + row.serial(),
          path = "/do/remove-registry-login",
          title = "Remove the login to " + row.registry() + "?",
          command = "muster registry logout " + row.registry(),
          button = "Remove",
          fields = Map.of("registry", row.registry(), "serial", Long.toString(row.serial())),
          content = @`
            @if(row.dependent().isNone())
              <p>No service depends on it.</p>
            @else
              <p>
                Tasks keep running, but private images can no longer be pulled for <b>${row.dependent().text()}</b>.
                A new task then fails on a node that does not have its image.
              </p>
            @endif
            @template.confirmation(label = "Type the registry's name")
          `)
      @endfor
    @endif
  `)
