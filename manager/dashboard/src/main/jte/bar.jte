@import dev.muster.manager.dashboard.view.Meter
@param Meter meter
<rect class="track" width="100%" height="4"/>
@if(meter.known())
  <rect width="${meter.used()}%" height="4"/>
@endif
@if(meter.reserved() > 0)
  <rect class="reserved" x="${meter.reserved()}%" y="-2" width="1.5" height="8"/>
@endif
