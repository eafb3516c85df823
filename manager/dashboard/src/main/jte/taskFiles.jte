@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.task.TaskFilesView
@import dev.muster.rpc.UserRole
@param Frame frame
@param TaskFilesView view
@template.frame(
  frame = frame,
  crumb = @`<li><a href="/tasks/${view.task()}">${view.name()}</a></li><li>Files</li>`,
  content = @`
    @if(frame.may(UserRole.OPERATOR))
      <section class="section files">
        <header>
          <nav class="mono" aria-label="Path">
            <a href="${TaskFilesView.address(view.task(), "/")}">root</a>
            @for(var step : view.trail())
              / <a href="${step.address()}">${step.name()}</a>
            @endfor
          </nav>
        </header>
        <div class="stack" id="task-file" data-keep="${view.part()}" data-task-part="${view.part()}">
          <p class="muted">Asking the node…</p>
        </div>
      </section>
    @else
      <p>Reading a task's files needs the role operator.</p>
    @endif
  `)
