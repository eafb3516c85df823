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
    <form id="deploy" data-path="/do/deploy" data-keep="${view.stack()} ${view.version()}" data-stack="${view.stack()}"
          data-version="${view.version()}">
      <p class="error" role="alert" hidden></p>
      @template.warning(text = view.undone())
      <div id="outdated" hidden>
        <section class="section">
          @template.heading(title = "Old draft")
          @template.notice(text = @`
            <b>${view.stack()} was deployed or removed after you began this draft.</b> Deploying the draft may undo
            that. Discard it to see the stack ${view.note().isEmpty() ? "as it is" : view.note()}.
          `)
        </section>
      </div>
      <div id="plan" aria-live="polite"></div>
      <section class="section">
        <header>
          <h2>Stack file</h2>
          <p>${view.note().isEmpty() ? "Paste it, or choose it." : view.note()}</p>
        </header>
        <div class="split">
          <div class="stack">
            <div id="draft" hidden>
              <div class="actions">
                <span><b>This is a draft.</b> <span class="muted" data-note></span></span>
                <button type="button" data-discard>Discard the draft</button>
              </div>
            </div>
            @if(!view.missing().isEmpty())
              @template.notice(text = @`<b>${view.missing()}</b>`)
            @endif
            @for(var file : view.files())
              <input type="hidden" data-deployed="${file.getName()}" value="${file.getText()}">
            @endfor
            <input type="hidden" name="names">
            <div id="files" class="stack"></div>
            <div class="actions">
              <button type="button" class="plain" data-add-file>Add a file that overrides this</button>
            </div>
          </div>
          <div class="form">
            <label>Name of the stack <input name="stack" value="${view.stack()}" required></label>
            <div id="inputs" class="form"></div>
            <label class="check">
              <input type="checkbox" name="prune" value="1"> Remove everything that is no longer in the file,
              except volumes
            </label>
            <div class="actions">
              <button type="button" data-preview disabled="${!may}">Show the changes</button>
              @if(!may)
                <span class="muted">needs the role operator</span>
              @endif
            </div>
          </div>
        </div>
      </section>
      <section class="section">
        @template.heading(title = "Command", note = "in the directory of the files, with the variables set")
        <div>
          @template.command(
            text = "muster stack deploy",
            pattern = "muster stack deploy {names?-c $} --resolve-image changed {prune?--prune} {stack}")
        </div>
      </section>
    </form>
  `)
