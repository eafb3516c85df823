@import dev.muster.manager.dashboard.form.Input
@import dev.muster.manager.dashboard.view.form.FormView
@import java.util.List
@param FormView form
@param List<Input> inputs
!{var rare = inputs.stream().filter(Input::isRare).toList();}
@if(!inputs.isEmpty())
  <div class="fields">
    @for(var input : inputs)
      @if(!input.isRare())
        @template.formInput(form = form, input = input)
      @endif
    @endfor
    @if(!rare.isEmpty())
      <details class="rare" open="${rare.stream().anyMatch(Input::isSet)}">
        <summary>More options</summary>
        <div class="fields">
          @for(var input : rare)
            @template.formInput(form = form, input = input)
          @endfor
        </div>
      </details>
    @endif
  </div>
@endif
