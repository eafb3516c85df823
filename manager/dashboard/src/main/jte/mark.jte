@import dev.muster.manager.dashboard.view.Mark
@param Mark mark
@param String word = ""
<i class="m ${mark.css()}"></i>@if(!word.isEmpty())<span>${word}</span>@endif
