@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.service.ServiceTasksView
@import dev.muster.manager.text.Words
@param Frame frame
@param ServiceTasksView view
@template.serviceHead(frame = frame, head = view.head(), tab = "Tasks", content = @`
  @if(view.current().found() == 0)
    <p class="muted">No task runs or waits.</p>
  @else
    <div class="panel">@template.taskRows(frame = frame, tasks = view.current().rows(), ended = false)</div>
    @template.pager(page = view.current(), what = "tasks", query = view.query())
  @endif
  @if(view.ended().found() > 0)
    <details class="panel group" id="ended" open="${view.current().found() == 0}">
      <summary>
        <b>${Words.count(view.ended().found(), "ended task", "ended tasks")}</b>
        <span>@if(view.failed() > 0)${view.failed()} failed@endif</span>
        @template.icon(name = "down")
      </summary>
      @template.taskRows(frame = frame, tasks = view.ended().rows(), ended = true)
      @if(view.ended().hasNext())
        <footer>
          These are the newest ${view.ended().rows().size()}. To list all:
          <code>muster service ps ${view.head().name()}</code>
        </footer>
      @endif
    </details>
  @endif
`)
