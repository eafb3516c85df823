@import dev.muster.manager.dashboard.view.TaskGrid
@import java.util.List
@param List<TaskGrid.Dot> dots
@for(var dot : dots)<i class="mark ${dot.mark().css()}"></i><span class="sr-only">${dot.word()} </span>@endfor
