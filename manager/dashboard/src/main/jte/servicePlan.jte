@import dev.muster.manager.dashboard.view.service.ServicePlanView
@param ServicePlanView plan
<dialog id="service-plan" aria-labelledby="service-plan-h">
  <h2 id="service-plan-h">${plan.title()}</h2>
  <form data-path="${plan.path()}">
    @template.fields(fields = plan.fields())
    <p>${plan.tasks()}</p>
    @template.differences(fields = plan.changes())
    @if(!plan.stack().isEmpty())
      @template.notice(text = @`
        The next deploy of the stack ${plan.stack()} undoes this, unless its file says the same.
        <a href="/stacks/${plan.stack()}/deploy" data-close>Edit the stack's file</a>
      `)
    @endif
    @for(var warning : plan.warnings())
      @template.warning(text = warning)
    @endfor
    @template.command(text = plan.command())
    <p class="error" role="alert" hidden></p>
    <div class="actions">
      <button type="button" data-close autofocus>Cancel <kbd>Esc</kbd></button>
      <button class="primary">${plan.button()}</button>
    </div>
  </form>
</dialog>
