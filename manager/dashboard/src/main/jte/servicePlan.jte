@import dev.muster.manager.dashboard.view.service.ServicePlanView
@param ServicePlanView plan
@template.dialog(
  id = "service-plan",
  path = plan.path(),
  title = plan.title(),
  command = plan.command(),
  button = plan.button(),
  fields = plan.fields(),
  content = @`
    @template.consequences(effects = plan.effects())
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
  `)
