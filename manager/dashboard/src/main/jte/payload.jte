@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.payload.PayloadView
@import dev.muster.rpc.UserRole
@param Frame frame
@param PayloadView view
!{var may = frame.may(UserRole.OPERATOR);}
@template.frame(
  frame = frame,
  name = view.name(),
  actions = @`
    @template.action(frame = frame, role = UserRole.OPERATOR, text = "Replace…", dialog = "replace", css = "primary")
  `,
  menu = @`
    @template.action(
      frame = frame,
      role = UserRole.OPERATOR,
      text = "Remove…",
      dialog = "remove",
      css = "danger",
      blocked = view.users().isNone() ? "" : "A service uses it")
  `,
  content = @`
    @if(!view.difference().isEmpty())
      <section class="section">
        <header>
          <h2>Last change</h2>
          <p>to version ${view.versions().getFirst().number()}</p>
        </header>
        @template.changedLines(lines = view.difference())
      </section>
    @endif
    @if(!view.text().isEmpty())
      <section class="section">
        @template.heading(title = "Content")
        <div class="stack">
          <pre class="well flush" tabindex="0" aria-label="Content of ${view.name()}">${view.text()}</pre>
          @if(view.cut())
            <p class="muted">There is more: muster config inspect --pretty ${view.name()} shows all of it.</p>
          @endif
        </div>
      </section>
    @endif
    <section class="section">
      @template.heading(title = "Versions", note = "Earlier ones stay for services that roll back to them.")
      @template.table(head = @`
        <th>Version</th>
        <th>Services</th>
        <th class="num">Created</th>
      `, rows = @`
        @for(var version : view.versions())
          <tr>
            <th scope="row">${version.number()}</th>
            <td>@template.usedBy(users = version.users())</td>
            <td class="num" data-label="Created">@template.age(age = version.created()) ago</td>
          </tr>
        @endfor
      `)
    </section>
    <section class="section">
      @template.heading(title = "Definition")
      @template.facts(facts = view.facts())
    </section>
    @if(may)
      @template.dialog(
        id = "replace",
        path = "/do/replace-" + view.word(),
        title = view.restarts().isEmpty() ? "Replace " + view.name() + "?"
          : "Replace " + view.name() + " and restart "
          + (view.restarts().size() == 1 ? view.restarts().getFirst() : view.restarts().size() + " services") + "?",
        command = "muster " + view.word() + " update " + view.name() + " FILE",
        button = view.restarts().isEmpty() ? "Replace" : "Replace and restart",
        fields = view.fields(),
        content = @`
          @template.consequences(effects = view.effects())
          <p>
            @if(view.users().isNone())
              No service uses it, so nothing restarts.
            @elseif(view.restarts().isEmpty())
              It is used by ${view.users().text()}, but no task restarts.
            @else
              ${String.join(", ", view.restarts())}
              @if(view.restarts().size() == 1)
                is updated by its own settings: canaries and pre_start come first.
              @else
                get new tasks, as their update policies say.
              @endif
            @endif
          </p>
          @template.contentFields(text = view.text())
        `)
      @if(view.users().isNone())
        @template.dialog(
          id = "remove",
          path = "/do/remove-" + view.word(),
          title = "Remove the " + view.word() + " " + view.name() + "?",
          command = "muster " + view.word() + " rm " + view.name(),
          button = "Remove",
          fields = view.fields(),
          content = @`
            <p>No service uses it. Its content is lost.</p>
            @template.confirmation()
          `)
      @endif
    @endif
  `)
