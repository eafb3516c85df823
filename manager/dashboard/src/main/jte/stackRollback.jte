@import dev.muster.api.DeployRecord
@import dev.muster.api.call.FollowCalls
@import dev.muster.manager.dashboard.view.deploy.PlanView
@import java.util.List
@import java.util.Map
@param String stack
@param long to
@param boolean current
@param PlanView plan
@param List<DeployRecord> history
@template.dialog(
  id = "stack-rollback",
  path = "/do/roll-back-stack",
  title = "Roll " + stack + " back to deploy " + to + "?",
  command = "muster stack rollback " + (current ? "--current-content " : "") + "--to " + to + " " + stack,
  button = current ? "Roll back with today's content" : "Roll back",
  fields = Map.of(
    "stack", stack, "to", Long.toString(to), "plan", plan.previewed(), "current", Boolean.toString(current)),
  content = @`
    <p>
      @for(var deploy : history)
        @if(deploy.getNumber() == to && !deploy.getCommit().isEmpty())
          That is commit <code>${FollowCalls.shortCommit(deploy.getCommit())}</code>.
        @endif
      @endfor
      ${plan.sentence()}
    </p>
    @template.consequences(effects = plan.effects())
    @template.planChanges(plan = plan)
    @if(!history.isEmpty() && history.getFirst().getResult() == DeployRecord.Result.IN_PROGRESS)
      @template.warning(text = "Deploy " + history.getFirst().getNumber() + " is still in progress. This replaces it.")
    @endif
    @template.planNotes(plan = plan)
  `)
