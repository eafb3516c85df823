@import dev.muster.manager.dashboard.view.deploy.PlanView
@param String commit
@param PlanView plan
<h3>The newest commit is <code>${commit}</code>. ${plan.sentence()}</h3>
@template.consequences(effects = plan.effects())
@template.planChanges(plan = plan)
@template.planNotes(plan = plan)
@if(!plan.previewed().isEmpty())
  <div class="actions">
    <button type="button" data-close>Cancel</button>
    <button class="primary" name="previewed" value="${plan.previewed()}">Deploy and follow</button>
  </div>
@endif
