@import dev.muster.manager.dashboard.view.deploy.PlanView
@import java.util.Map
@param String stack
@param Map<String, String> fields
@param PlanView plan
@param String file
@param boolean lacksCertificate
@template.dialog(
  id = "recipe-plan",
  path = "/do/deploy-recipe",
  title = "Create the stack " + stack + "?",
  command = "",
  button = "Deploy",
  fields = fields,
  content = @`
    <p>${plan.sentence()}</p>
    @if(lacksCertificate)
      @template.notice(text = @`
        Automatic certificates are off, so HTTPS does not work until they are turned on.
        <a class="leads-on" href="/settings#certificates" target="_blank">Set up certificates</a>
      `)
    @endif
    @template.planNotes(plan = plan)
    @template.consequences(effects = plan.effects())
    @template.planChanges(plan = plan)
    <details>
      <summary>The stack file</summary>
      @template.command(text = file)
    </details>
  `)
