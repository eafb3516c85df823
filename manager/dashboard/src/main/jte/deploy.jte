@import dev.muster.manager.dashboard.view.deploy.DeployView
@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.rpc.UserRole
@param Frame frame
@param DeployView view
!{var may = frame.may(UserRole.OPERATOR);}
@template.frame(
  frame = frame,
  crumb = @`
    @if(!view.stack().isEmpty())
      <li><a href="/stacks/${view.stack()}">${view.stack()}</a></li>
    @endif
    <li>Deploy</li>
  `,
  content = @`
    <%-- Outside the form, which polls leave alone: a deploy may fail while the editor is open. --%>
    @if(!view.failure().isEmpty())
      <div id="failed-deploy">
        @template.notice(text = @`
          <b>${view.failure()}</b> The file may differ from what is running. Fix the cause before you deploy it
          again, or see <a href="/stacks/${view.stack()}">the stack's deploys</a>.
        `)
      </div>
    @endif
    @template.unsavedChanges(changes = view.unsaved())
    <form id="deploy" data-path="/do/deploy" data-keep="${view.stack()} ${view.version()}" data-stack="${view.stack()}"
          data-version="${view.version()}">
      @template.warning(text = view.undone())
      <div id="outdated" hidden>
        @template.notice(text = @`
          <b>${view.stack()} was changed or removed after you began this draft.</b> Deploying the draft may undo
          that. Discard it to see the stack ${view.note().isEmpty() ? "as it is" : view.note()}.
        `)
      </div>
      <div class="split">
        <section class="section">
          <header>
            <h2>Stack file</h2>
            <p>${view.note().isEmpty() ? "Paste it, or choose it." : view.note()}</p>
          </header>
          <div class="stack">
            @if(!view.missing().isEmpty())
              @template.notice(text = @`<b>${view.missing()}</b>`)
            @endif
            <div id="files" class="stack"></div>
            @for(var file : view.files())
              <input type="hidden" data-deployed="${file.getName()}" value="${file.getText()}">
            @endfor
            <input type="hidden" name="names">
            <div class="actions">
              <button type="button" data-add-file>Add a file that overrides this</button>
            </div>
          </div>
        </section>
        <section class="section">
          @template.heading(title = "Settings")
          <div class="form">
            <label>Name of the stack <input name="stack" value="${view.stack()}" required></label>
            <div id="inputs" class="form"></div>
            <label class="check">
              <input type="checkbox" name="prune" value="1"> Remove everything that is no longer in the file,
              except volumes
            </label>
            <div id="draft" hidden>
              <p><b>This is a draft.</b> <span class="muted" data-note></span></p>
              <button type="button" data-discard>Discard the draft</button>
            </div>
          </div>
        </section>
      </div>
      <%-- Below the file, so that a new preview never moves the line that is being typed. --%>
      <div id="plan" role="group" aria-label="Preview" tabindex="-1"></div>
      <details class="panel group" id="command">
        <summary>
          <b>Command</b><span>in the directory of the files, with the variables set</span>@template.icon(name = "down")
        </summary>
        <div class="fields">
          @template.command(
            text = "muster stack deploy",
            pattern = "muster stack deploy {names?-c $} --resolve-image changed {prune?--prune} {stack}")
        </div>
      </details>
      <footer class="actions">
        <p class="error" role="alert" hidden></p>
        <p role="status"><i class="mark neutral"></i><span></span></p>
        @if(!may)
          <span class="muted">Needs the role operator</span>
        @endif
        <button type="button" class="primary" data-preview disabled="${!may}">Show the changes</button>
      </footer>
    </form>
    @if(may)
      @template.dialog(
        id = "create-secret",
        path = "/do/create-secret",
        title = "Create a secret",
        command = "",
        button = "Create",
        content = @`
          <label>Name <input name="name" readonly></label>
          @template.contentFields(text = "")
        `)
    @endif
  `)
