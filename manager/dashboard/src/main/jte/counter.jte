@import dev.muster.manager.dashboard.view.Frame
@param Frame.Counter counter
@if(counter.problems() > 0)
  <span class="counter">
    <i class="mark ${counter.mark().css()}"></i>
    <b>${counter.problems()}<span class="sr-only"> ${counter.problems() == 1 ? "problem" : "problems"}</span></b>
  </span>
@endif
