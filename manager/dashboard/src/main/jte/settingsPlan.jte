@import dev.muster.manager.dashboard.view.deploy.PlanView
@import java.util.List
@param String title
@param List<PlanView.Field> changes
@param List<String> warnings
@param String command
@param String form
@param String fingerprint
<h2>${title}</h2>
<div class="stack settings-plan">
  @if(!changes.isEmpty())
    @template.differences(fields = changes)
  @endif
  @for(var warning : warnings)
    @template.warning(text = warning)
  @endfor
  @if(!command.isEmpty())
    @template.command(text = command)
  @endif
</div>
<div class="actions">
  <button type="button" data-close autofocus>Cancel <kbd>Esc</kbd></button>
  <button class="primary" form="${form}" name="review" value="${fingerprint}" data-close>Save</button>
</div>
