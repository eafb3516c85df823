@import dev.muster.api.Task
@import java.util.List
@param List<Task> tasks
@if(tasks.isEmpty())
  <span class="muted">No task</span>
@endif
@for(var task : tasks)
  <div>
    <a href="/tasks/${task.getId()}">${task.getServiceName()}${task.getSlot() == 0 ? "" : "." + task.getSlot()}</a>
  </div>
@endfor
