@import dev.muster.manager.dashboard.view.deploy.PlanView
@param PlanView plan
@param String volume
<dialog id="recipe-refusal" aria-labelledby="recipe-refusal-h">
  <h2 id="recipe-refusal-h">This stack cannot be created</h2>
  <p>
    ${plan.sentence()}
    @if(!volume.isEmpty())
      <a class="leads-on" href="/volumes/${volume}" target="_blank">See the volume</a>
    @endif
  </p>
  @template.planNotes(plan = plan)
  <div class="actions"><button type="button" data-close autofocus>Close <kbd>Esc</kbd></button></div>
</dialog>
