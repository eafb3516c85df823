@import dev.muster.manager.monitoring.health.Mark
@param Mark mark
@param String text
<%-- A state that is bold if it needs a look. --%>
<i class="mark ${mark.css()}"></i>@if(mark.isTrouble() || mark == Mark.RUN)<b>${text}</b>@else<span>${text}</span>@endif
