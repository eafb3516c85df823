@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.stack.StacksView
@import dev.muster.manager.text.Words
@import dev.muster.rpc.UserRole
@param Frame frame
@param StacksView view
!{var operator = UserRole.OPERATOR;}
@template.frame(
  frame = frame,
  actions = @`
    @template.action(frame = frame, role = operator, text = "Follow a repository…", dialog = "follow")
    @template.action(frame = frame, role = operator, text = "Deploy a stack file…", href = "/deploy")
    @template.action(frame = frame, role = operator, text = "New stack…", href = "/recipes", css = "primary")
  `,
  menu = @`
    @template.action(frame = frame, role = operator, text = "Show a key for encrypted files…", dialog = "stack-key")
  `,
  content = @`
    @if(view.stacks().found() > 0 || !view.stacks().filter().isEmpty())
      <section class="section">
        <header>
          <h2>Stacks</h2>
          <p>Problems first</p>
          <div class="end">@template.filter(filter = view.stacks().filter(), what = "name")</div>
        </header>
        <div class="stack">
          @if(!view.stacks().rows().isEmpty())
            @template.table(css = "responsive stacked", head = @`
              <th>Name</th>
              <th>State</th>
              <th>Tasks</th>
              <th>Last deploy</th>
            `, rows = @`
              @for(var row : view.stacks().rows())
                <tr>
                  <th scope="row">
                    <a href="/stacks/${row.name()}">${row.name()}</a>
                    <small>
                      ${Words.count(row.services(), "service", "services")}
                      ${row.follows() ? "· follows a repository" : ""}
                    </small>
                  </th>
                  <td class="state">@template.status(mark = row.mark(), text = row.status())</td>
                  <td class="nowrap beside">${row.running()} / ${row.desired()}</td>
                  <td data-label="Last deploy">@if(row.deployed().isPresent())
                    @if(row.last().isPresent())
                      @template.result(mark = row.last().get().mark(), text = row.last().get().result())
                    @endif
                    <small>
                      @if(!row.by().isEmpty())${row.by()} ·@endif
                      @template.clock(time = row.deployed().get())
                    </small>
                  @endif</td>
                </tr>
              @endfor
            `)
          @endif
          @template.pager(page = view.stacks(), what = "stacks")
        </div>
      </section>
    @endif
    @if(frame.may(operator))
      @template.follow(view = view.following())
      @template.dialog(
        id = "stack-key",
        path = "/do/show-stack-key",
        title = "The key for a stack's encrypted files",
        command = "muster stack key {stack}",
        button = "Show the key",
        content = @`
          <label>The stack's name, which need not exist yet <input name="stack" autocomplete="off" required></label>
        `)
    @endif
  `)
