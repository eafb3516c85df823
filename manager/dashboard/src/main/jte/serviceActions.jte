@import dev.muster.manager.dashboard.view.service.ServiceView
@param ServiceView view
@param boolean may
@param boolean mayChange
@if(view.stopped())
  <button id="open-start" class="primary" data-dialog="start" disabled="${!may}">Start…</button>
@endif
@if(!view.previous().isEmpty())
  <form id="back" data-dialog-from="/do/plan-rollback">
    @template.fields(fields = view.fields())
    <button id="open-back" class="${view.health().mark().isTrouble() ? "primary" : null}"
            disabled="${!may}">Roll back to ${view.previous()}…</button>
  </form>
@endif
@if(view.update().isPresent() && view.update().get().paused())
  <button id="open-resume" data-dialog="resume"
          disabled="${!may}">Resume the ${view.update().get().noun()}…</button>
@endif
@if(view.update().isPresent() && !view.update().get().paused())
  <form id="pause" data-path="/do/pause">
    @template.fields(fields = view.fields())
    <button title="muster service pause ${view.health().name()}"
            disabled="${!may}">Pause the ${view.update().get().noun()}</button>
  </form>
@endif
@if(view.automation().mayRebalance())
  <button id="open-rebalance" data-dialog="rebalance" disabled="${!may}">Rebalance…</button>
@endif
@if(view.automation().autoscaled())
  <a class="btn" href="/services/${view.health().name()}/change#labels">Change autoscaling…</a>
@elseif(view.definition().replicas() >= 0)
  <button id="open-scale" data-dialog="scale" disabled="${!may}">Scale…</button>
@endif
@if(!view.stopped())
  @if(view.automation().scheduled())
    <button id="open-run" data-dialog="run" disabled="${!may}">Run now…</button>
  @else
    <form id="restart" data-dialog-from="/do/plan-restart">
      @template.fields(fields = view.fields())
      <button id="open-restart" disabled="${!may}">Restart…</button>
    </form>
  @endif
  @if(!view.job() || view.automation().scheduled())
    <button id="open-stop" data-dialog="stop" disabled="${!may}">Stop…</button>
  @endif
@endif
<a class="btn" href="/services/${view.health().name()}/change">Change…</a>
<a class="btn" href="/logs?service=${view.health().name()}">Logs</a>
<button id="open-remove" data-dialog="remove" disabled="${!mayChange}">Remove…</button>
@if(!mayChange)
  <span class="muted">
    @if(!may)these need the role responder;@endif
    other changes and removing need the role operator
  </span>
@endif
