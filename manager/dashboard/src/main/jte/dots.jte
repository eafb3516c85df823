@import dev.muster.manager.dashboard.view.cluster.TaskGrid
@import java.util.List
@param List<TaskGrid.Square> dots
<%-- Tab leaves them out: the service's page has the same links. --%>
@for(var dot : dots)<a href="/tasks/${dot.task()}" tabindex="-1"><i class="mark ${dot.mark().css()}"></i><%--
--%><span class="sr-only">${dot.word()} </span></a>@endfor
