@import dev.muster.manager.dashboard.view.Mark
@param Mark mark
@param String text
<i class="mark ${mark.css()}"></i><span>${text}</span>
