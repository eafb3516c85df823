@import dev.muster.manager.dashboard.view.deploy.PlanView
@param PlanView plan
@param String keeping = ""
!{var empty = plan.previewed().isEmpty() && plan.changes().isEmpty() && plan.notes().isEmpty()
  && plan.lost().isEmpty();}
<section class="section" data-mark="${plan.mark().css()}" data-summary="${plan.sentence()}" hidden="${empty}">
  <header>
    <h2>Changes</h2>
    @if(!plan.previewed().isEmpty())
      <button class="primary end" name="previewed" value="${plan.previewed()}">Deploy</button>
    @endif
  </header>
  <div class="stack">
    @if(plan.changes().isEmpty() && !plan.previewed().isEmpty())
      <p class="muted">No object changes.</p>
    @endif
    @for(var variable : plan.lost())
      <div class="diagnosis" data-lost="${variable.name()}">
        <i class="mark warn"></i>
        <p>
          <b>${variable.name()} ${variable.certain() ? "had" : "may have had"} a value in the last deploy.</b> It
          was not kept: enter it again under “Variables”.<br>
          <label class="check">
            <input type="checkbox" name="unset.${variable.name()}" value="1" checked="${variable.accepted()}"> Deploy
            without a value for ${variable.name()}
          </label>
        </p>
      </div>
    @endfor
    @template.consequences(effects = plan.effects())
    @if(!keeping.isEmpty())
      <details data-part="lines">
        <summary>To keep the routes and copies, add these lines to the file</summary>
        @template.command(text = keeping)
      </details>
    @endif
    @template.planNotes(plan = plan)
    @template.planChanges(plan = plan)
  </div>
</section>
