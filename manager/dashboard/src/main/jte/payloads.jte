@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.payload.PayloadsView
@import dev.muster.rpc.UserRole
@param Frame frame
@param PayloadsView view
!{var may = frame.may(UserRole.OPERATOR);}
@template.frame(
  frame = frame,
  actions = @`
    @template.action(
      frame = frame,
      role = UserRole.OPERATOR,
      text = "Create a " + view.word() + "…",
      dialog = "create",
      css = "primary")
  `,
  content = @`
    <section class="section">
      <header>
        <h2>${view.title()}</h2>
        <p>
          @if(view.word().equals("secret"))
            Their content is never shown.
          @else
            Files that services get.
          @endif
        </p>
      </header>
      <div class="stack">
        @template.filter(filter = view.payloads().filter(), what = "name, service")
        @if(!view.payloads().rows().isEmpty())
          @template.table(head = @`
            <th>Name</th>
            <th>Services</th>
            <th class="num">Version</th>
            <th class="num">Changed</th>
            <th><span class="sr-only">Action</span></th>
          `, rows = @`
            @for(var row : view.payloads().rows())
              !{var link = "/" + view.word() + "s/" + row.name();}
              <tr>
                <th scope="row"><a href="${link}">${row.name()}</a></th>
                <td>@template.usedBy(users = row.users())</td>
                <td class="num" data-label="Version">${row.version()}</td>
                <td class="num" data-label="Changed">@template.age(age = row.changed()) ago</td>
                <td class="num">@if(may)
                  <button class="plain" data-remote-dialog="replace" data-from="${link}">Replace…</button><%--
                  --%>@if(row.users().isNone())<%--
                    --%><button class="plain" data-remote-dialog="remove" data-from="${link}">Remove…</button>
                  @endif
                @endif</td>
              </tr>
            @endfor
          `)
        @endif
        @template.pager(page = view.payloads(), what = view.word() + "s")
      </div>
    </section>
    @if(may)
      @template.dialog(
        id = "create",
        path = "/do/create-" + view.word(),
        title = "Create a " + view.word(),
        command = "muster " + view.word() + " create {name} FILE",
        button = "Create",
        content = @`
          <label>Name <input name="name" autocomplete="off" required></label>
          @template.contentFields(text = "")
        `)
    @endif
  `)
