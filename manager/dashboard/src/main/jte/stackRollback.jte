@import dev.muster.manager.dashboard.view.deploy.PlanView
@import java.util.Map
@param String stack
@param long to
@param PlanView plan
@template.dialog(
  id = "stack-rollback",
  path = "/do/roll-back-stack",
  title = "Roll " + stack + " back to deploy " + to + "?",
  command = "muster stack rollback --to " + to + " " + stack,
  button = "Roll back",
  fields = Map.of("stack", stack, "to", Long.toString(to), "plan", plan.previewed()),
  content = @`
    <p>${plan.sentence()}</p>
    @for(var change : plan.changes())
      <p><b>${change.kind()} ${change.name()}</b> ${change.does()}. ${String.join(" ", change.first())}</p>
      @template.differences(fields = change.fields())
    @endfor
    @for(var note : plan.notes())
      @template.warning(text = note.text())
    @endfor
  `)
