@import dev.muster.manager.monitoring.health.Mark
@param Mark mark
@param String text
<i class="mark ${mark.css()}"></i><span>${text}</span>
