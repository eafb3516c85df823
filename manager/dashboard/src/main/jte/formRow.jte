@import dev.muster.manager.dashboard.form.Input
@import dev.muster.manager.dashboard.view.form.FormView
@param FormView form
@param Input.Row row
@param String noun
!{var tall = row.inputs().stream().anyMatch(Input::isRare);}
<div class="row ${tall ? "tall" : "short"}" data-row="${row.name()}" role="group" aria-label="${noun} ${row.title()}">
  @if(row.about().isEmpty())
    @if(tall)
      <b>${noun}</b>
    @endif
    <div>@template.formInputs(form = form, inputs = row.inputs())</div>
  @else
    <details>
      <summary><b>${row.title()}</b> <span class="muted">${row.about()}</span></summary>
      @template.formInputs(form = form, inputs = row.inputs())
    </details>
  @endif
  <button type="button" class="quiet" data-remove-row disabled="${!form.may(row.name())}">Remove</button>
</div>
