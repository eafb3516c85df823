@import dev.muster.manager.dashboard.view.Frame
@param Frame frame
@param String page
@param String text
@param String key = null
@param long problems = 0
@param String problem = ""
<a href="/${page}" aria-current="${frame.page().equals(page) ? "page" : null}" data-go="${key}">
  ${text}
  @if(problems > 0)
    <i class="mark bad"></i>
    <b>${problems}<span class="sr-only"> ${problem}</span></b>
  @endif
</a>
