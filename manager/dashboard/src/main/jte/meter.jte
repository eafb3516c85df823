@import dev.muster.manager.dashboard.view.Meter
@param Meter meter
@if(meter.known())
  ${meter.used()}<span class="unit">%</span>
@else
  <span title="not known">–</span>
@endif
<svg class="bar" aria-hidden="true">
  @template.bar(meter = meter)
</svg>
