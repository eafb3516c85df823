@import dev.muster.manager.dashboard.form.Input
@import dev.muster.manager.dashboard.view.service.ServiceFormView
@param ServiceFormView view
@param Input input
!{var locked = input.fixed() || !view.may(input.name());}
<label>
  <span>${input.label()}</span>
  @if(input.fixed())
    <input value="${input.value()}" readonly tabindex="-1">
  @elseif(!input.choices().isEmpty())
    <select name="${input.name()}" disabled="${locked}">
      @for(var choice : input.choices())
        <option selected="${choice.equals(input.value())}">${choice}</option>
      @endfor
    </select>
  @elseif(view.objects().containsKey(input.objects()))
    <select name="${input.name()}" data-objects="${input.objects()}" disabled="${locked}">
      <option selected>${input.value()}</option>
    </select>
  @elseif(input.value().contains("\n") || input.value().contains("\r"))
    <textarea name="${input.name()}" rows="4" disabled="${locked}">
${input.value()}</textarea>
  @else
    <input name="${input.name()}" value="${input.value()}" placeholder="${input.hint()}" disabled="${locked}">
  @endif
</label>
