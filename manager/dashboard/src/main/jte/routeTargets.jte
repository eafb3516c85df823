@import dev.muster.manager.dashboard.view.RouteTargets
@param RouteTargets targets
@if(targets.names().size() > 1)
  <dialog id="add-route" aria-labelledby="add-route-h">
    <h2 id="add-route-h">Which service gets the route?</h2>
    <ol class="route-targets">
      @for(var name : targets.names())
        <li><a class="btn" href="${RouteTargets.form(name)}" data-close>${name}</a></li>
      @endfor
    </ol>
    @if(targets.more())
      <p>For another one, <a href="/services" data-close>find it among all services</a> and open its settings.</p>
    @endif
    <div class="actions"><button type="button" data-close>Cancel <kbd>Esc</kbd></button></div>
  </dialog>
@endif
