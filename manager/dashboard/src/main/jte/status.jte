@import dev.muster.manager.dashboard.view.Mark
@param Mark mark
@param String text
<i class="m ${mark.css()}"></i><span>${text}</span>
