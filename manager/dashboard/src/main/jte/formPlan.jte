@import dev.muster.manager.dashboard.form.StackFileEdit
@import dev.muster.manager.dashboard.view.Query
@import dev.muster.manager.dashboard.view.service.FormPlanView
@param FormPlanView plan
<ul class="plan-changes">
  @for(var change : plan.changes())
    <li>
      <i aria-hidden="true">${change.sign()}</i>
      <div>
        <b>${change.title()}</b>
        @for(var detail : change.details())
          <p>
            ${detail.label()}
            @if(!detail.before().isEmpty() && !detail.before().equals(detail.after()))
              <del>${detail.before()}</del> →
            @endif
            <ins>${detail.after()}</ins>
          </p>
        @endfor
      </div>
    </li>
  @endfor
</ul>
<div>
  <h3>What happens when you save</h3>
  @template.consequences(effects = plan.effects(), form = "form-save")
</div>
@if(!plan.file().lines().isEmpty())
  <div data-part="file">
    <h3>${plan.file().name()} changes too</h3>
    @template.changedLines(lines = plan.file().lines())
  </div>
@else
  @for(var stack : plan.stacks())
    <p class="tint warn">
      <b>The next deploy of ${stack} will undo this.</b>
      @if(!plan.file().obstacle().isEmpty())
        The form cannot change its file, because ${plan.file().obstacle()}. None of its changes
        reaches the file, so save any others separately.
      @endif
      To keep it,
      @if(plan.file().variables().isEmpty())
        make the changes below in <a href="/stacks/${Query.encoded(stack)}/deploy">the stack's file</a>.
      @else
        change ${StackFileEdit.named(plan.file().variables())} in that deploy.
      @endif
    </p>
  @endfor
  <%-- The lines would put the variable's value into the file. --%>
  @if(!plan.lines().isEmpty() && plan.file().variables().isEmpty())
    <details data-part="lines" open>
      <summary>Lines for the stack file</summary>
      @template.command(text = plan.lines())
    </details>
  @endif
@endif
<details data-part="command">
  <summary>Command</summary>
  @if(!plan.command().isBlank())
    @template.command(text = plan.command())
  @endif
  @for(var note : plan.notes())
    <p>${note}</p>
  @endfor
</details>
<form id="form-save" data-path="${plan.save().path()}" data-next="${plan.save().next()}" data-count="${plan.count()}"
      data-button="${plan.button()}" hidden>
  @template.fields(fields = plan.save().fields())
  <p class="error" hidden></p>
</form>
