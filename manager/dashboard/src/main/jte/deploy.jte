@import dev.muster.manager.dashboard.view.DeployView
@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.rpc.UserRole
@param Frame frame
@param DeployView view
!{var may = frame.may(UserRole.OPERATOR);}
@template.frame(
  frame = frame,
  crumb = @`
    @if(view.stack().isEmpty())
      <a href="/stacks">stacks</a>
    @else
      <a href="/stacks/${view.stack()}">${view.stack()}</a>
    @endif
    / deploy
  `,
  content = @`
    <form id="deploy" data-path="/do/deploy" data-keep="${view.stack()}">
      <p class="error" role="alert" hidden></p>
      <div id="plan" aria-live="polite"></div>
      <section class="section">
        <header>
          <h2>Stack file</h2>
          <p>${view.note().isEmpty() ? "Files that it names are read by muster stack deploy only." : view.note()}</p>
        </header>
        <div class="split">
          <div class="stack">
            @if(!view.missing().isEmpty())
              <div class="diagnosis">
                <i class="mark warn"></i>
                <p><b>${view.missing()}</b></p>
              </div>
            @endif
            @for(int i = 0; i < view.files().size(); i++)
              !{var number = i == 0 ? "" : Integer.toString(i + 1);}
              !{var file = view.files().get(i);}
              @if(view.files().size() > 1)
                <h3>${file.getName()}</h3>
              @endif
              <div class="editor">
                <input type="hidden" name="name${number}" value="${file.getName()}">
                <ol aria-hidden="true"></ol>
                <textarea name="file${number}" data-name="${file.getName()}"
                          aria-label="${i == 0 ? "File" : file.getName()}" rows="20" spellcheck="false" required
                          placeholder="services:">
${file.getText()}</textarea>
              </div>
            @endfor
          </div>
          <div class="form">
            <label>Name of the stack <input name="stack" value="${view.stack()}" required></label>
            <div id="variables" class="form"></div>
            <label class="check">
              <input type="checkbox" name="prune" value="1"> Remove what the stack has and the file does not name,
              except volumes
            </label>
            <div class="actions">
              <button type="button" data-preview disabled="${!may}">Show what it changes</button>
              @if(!may)
                <span class="muted">needs the role operator</span>
              @endif
            </div>
          </div>
        </div>
      </section>
    </form>
  `)
