@import dev.muster.manager.dashboard.view.task.UsageCharts
@param UsageCharts.Chart chart
<figure>
  <figcaption>
    ${chart.title()} <b>${chart.now()}</b>
    @if(!chart.limitText().isEmpty())
      <span class="muted">${chart.limitText()}</span>
    @endif
    <span class="muted">${chart.top()}</span>
  </figcaption>
  <svg class="chart" viewBox="0 0 450 80" preserveAspectRatio="none" role="img"
       aria-label="${chart.title()} over ${chart.span()}: ${chart.now()}">
    @if(chart.limit() >= 0)
      <line class="limit" x1="0" x2="450" y1="${chart.limit()}" y2="${chart.limit()}"/>
    @endif
    @for(var line : chart.lines())
      <polyline class="${line.ended() ? "inactive" : null}" points="${line.points()}">
        <title>${line.name()}</title>
      </polyline>
    @endfor
  </svg>
  <p class="muted">
    <span>${chart.span()} ago</span>
    <span>now</span>
  </p>
</figure>
