@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.stack.StackView
@import dev.muster.rpc.UserRole
@param Frame frame
@param StackView view
!{var may = frame.may(UserRole.OPERATOR);}
@template.frame(
  frame = frame,
  name = view.name(),
  actions = @`
    <a class="btn" href="/stacks/${view.name()}/deploy">Change and deploy…</a>
    @if(view.deploys().size() > 1)
      <form id="roll-back" data-dialog-from="/do/plan-stack-rollback">
        <input type="hidden" name="stack" value="${view.name()}">
        <input type="hidden" name="to" value="0">
        <button disabled="${!may}">Roll back…</button>
      </form>
    @endif
    <button data-dialog="remove" disabled="${!may}">Remove…</button>
    @if(!may)
      <span class="muted">needs the role operator</span>
    @endif
  `,
  content = @`
    @template.problems(frame = frame, problems = view.problems())
    @if(!view.repository().isEmpty())
      <section class="section">
        @template.heading(title = "Repository", note = "each new commit is deployed")
        @template.facts(facts = view.repository())
      </section>
    @endif
    @if(!view.services().isEmpty())
      <section class="section">
        @template.heading(title = "Services", note = "trouble first")
        @template.table(head = @`
          <th>Name</th>
          <th>State</th>
          <th class="num">Tasks</th>
          <th>Image</th>
          <th>Ports</th>
        `, rows = @`
          @for(var row : view.services())
            <tr>
              <th scope="row"><a href="/services/${row.health().name()}">${row.health().name()}</a></th>
              <td class="wide">@template.serviceStatus(row = row)</td>
              <td class="num" data-label="Tasks">${row.health().running()} / ${row.health().desired()}</td>
              <td class="mono secondary">${row.image()}</td>
              <td class="secondary">${row.ports()}</td>
            </tr>
          @endfor
        `)
      </section>
    @endif
    @template.deploys(deploys = view.deploys(), may = may)
    @if(!view.others().isEmpty())
      <section class="section">
        @template.heading(title = "What they use")
        <dl class="diff">
          @for(var resource : view.others())
            <dt>${resource.kind()}</dt>
            <dd>${resource.name()} <span class="muted">${resource.description()}</span></dd>
          @endfor
        </dl>
      </section>
    @endif
    <section class="section">
      <header>
        <h2>Stack file</h2>
        @if(view.deployed().isPresent())
          <p>
            deployed at ${view.deployed().get().at().clock()}
            @if(!view.deployed().get().by().isEmpty())
              by ${view.deployed().get().by()}
            @endif
          </p>
        @endif
      </header>
      <div class="stack">
        @if(!view.changed().isEmpty())
          @template.notice(text = @`
            <b>Changed manually since: ${String.join(", ", view.changed())}.</b>
            <br>
            <span class="muted">The next deploy undoes that.</span>
          `)
        @endif
        @if(view.deployed().isEmpty())
          <p class="muted">
            It was deployed before the cluster stored stack files. The next deploy stores its file.
          </p>
        @elseif(!may)
          <p class="muted">It can have values of environment variables in it: the role operator may read it.</p>
        @elseif(view.deployed().get().files().isEmpty())
          <p class="muted">The last deploy did not include its file.</p>
        @endif
        @if(view.deployed().isPresent())
          @for(var file : view.deployed().get().files())
            <h3>${file.getName()}</h3>
            @if(file.getLeftOut().isEmpty())
              @template.numberedLines(text = file.getText())
            @else
              <p class="muted">Not stored, because ${file.getLeftOut()}.</p>
            @endif
          @endfor
        @endif
      </div>
    </section>
    @if(may)
      @template.dialog(
        id = "remove",
        path = "/do/remove-stack",
        title = "Remove " + view.name() + "?",
        command = "muster stack rm " + view.name(),
        button = "Remove",
        fields = view.fields(),
        content = @`
          <p>${view.removalText()}</p>
          @if(!view.repository().isEmpty())
            <p>It stops following its repository. No later commit brings it back.</p>
          @endif
          <table>
            <tbody>
              @for(var row : view.services())
                <tr>
                  <td class="nowrap">
                    <i class="mark ${row.health().running() > 0 ? "bad" : "off"}"></i><b>${row.health().name()}</b>
                  </td>
                  <td class="muted">
                    ${row.health().running()} ${row.health().running() == 1 ? "task stops" : "tasks stop"}
                  </td>
                </tr>
              @endfor
            </tbody>
          </table>
          @template.confirmation()
        `)
    @endif
  `)
