@import dev.muster.manager.dashboard.form.Input
@import dev.muster.manager.dashboard.view.form.FormView
@param FormView form
@param Input input
!{var locked = input.fixed() || !form.may(input.name());}
!{var style = input.style();}
!{var plain = style.kind() == Input.Kind.PLAIN || input.isRare();}
!{var whole = style.kind() == Input.Kind.SCHEDULE || (style.kind() == Input.Kind.SWITCH && input.choices().size() > 2);}
<div class="field ${plain ? "" : whole ? "full" : "double"}" data-when="${style.when()}">
  @if(style.kind() == Input.Kind.SWITCH)
    <span>${input.label()}</span>
    <div class="switch" role="radiogroup" aria-label="${input.label()}">
      @for(var choice : input.choices())
        <label>
          <input type="radio" name="${input.name()}" value="${choice}" checked="${choice.equals(input.value())}"
                 disabled="${locked}">${input.word(choice)}
        </label>
      @endfor
    </div>
  @elseif(style.kind() == Input.Kind.SCHEDULE)
    @template.formSchedule(input = input, locked = locked)
  @else
    <label class="field">
      <span>${input.label()}</span>
      @if(input.fixed())
        <input value="${input.value()}" readonly tabindex="-1">
      @elseif(!input.choices().isEmpty())
        <select name="${input.name()}" aria-description="${style.help()}" disabled="${locked}">
          @for(var choice : input.offered())
            <option value="${choice}" selected="${choice.equals(input.value())}">${input.word(choice)}</option>
          @endfor
        </select>
      @elseif(form.objects().containsKey(input.objects()))
        <select name="${input.name()}" data-objects="${input.objects()}" disabled="${locked}">
          <option selected>${input.value()}</option>
        </select>
      @elseif(input.value().contains("\n") || input.value().contains("\r"))
        <textarea name="${input.name()}" rows="4" disabled="${locked}">
${input.value()}</textarea>
      @else
        <input name="${input.name()}" value="${input.value()}" placeholder="${input.hint()}"
               list="${style.words().isEmpty() ? null : FormView.listId(style.words())}"
               aria-description="${style.unit().isEmpty() ? "" : "In " + style.unit() + ". "}${style.help()}"
               disabled="${locked}">
      @endif
    </label>
    @if(!style.unit().isEmpty())
      <span class="field-unit" aria-hidden="true">${style.unit()}</span>
    @endif
  @endif
  @if(style.kind() == Input.Kind.COMMAND)
    <button type="button" data-shell>Run in a shell</button>
  @endif
  @if(!style.help().isEmpty())
    <small>${style.help()}</small>
  @endif
</div>
@if(style.kind() == Input.Kind.SCHEDULE)
  <div class="next-times" data-times="${input.name()}" aria-live="polite"></div>
@elseif(form.loads().containsKey(input.name()))
  <div class="load" data-target="${input.name()}" data-when="${style.when()}">
    <p><span>Now: <b></b></span><span></span></p>
    <svg class="gauge" aria-hidden="true">
      <rect class="track" width="100%" height="6" rx="3"/><rect width="0" height="6" rx="3"/>
      <rect class="tick" x="75%" y="-3" width="2" height="12"/>
    </svg>
  </div>
@endif
