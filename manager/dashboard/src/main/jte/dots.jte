@import dev.muster.manager.dashboard.view.TaskGrid
@import java.util.List
@param List<TaskGrid.Dot> dots
@for(var dot : dots)<i class="m ${dot.mark().css()}"></i><span class="vh">${dot.word()} </span>@endfor
