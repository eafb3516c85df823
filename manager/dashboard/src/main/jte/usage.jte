@import dev.muster.manager.dashboard.view.Meter
@param Meter meter
@if(meter.known())
  <svg class="bar" aria-hidden="true">@template.bar(meter = meter)</svg><b>${meter.used()}%</b>
@else
  <span title="not known">–</span>
@endif
