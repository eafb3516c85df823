@import dev.muster.manager.dashboard.view.form.NextTimes
@param NextTimes next
@if(!next.times().isEmpty())
  <span>Next three times, in ${next.zone()}</span>
  <ol>
    @for(var time : next.times())
      <li>${time.local()} <small>in ${time.ahead()}</small></li>
    @endfor
  </ol>
@endif
