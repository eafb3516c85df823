@import dev.muster.manager.dashboard.form.Input
@import dev.muster.manager.dashboard.view.service.ServiceFormView
@param ServiceFormView view
@param Input.Row row
@param String noun
<div class="row" data-row="${row.name()}" role="group" aria-label="${noun}">
  @for(var input : row.inputs())
    @template.serviceInput(view = view, input = input)
  @endfor
  <button type="button" class="plain" data-remove-row disabled="${!view.may(row.name())}">Remove</button>
</div>
