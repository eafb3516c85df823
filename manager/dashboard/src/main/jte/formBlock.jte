@import dev.muster.manager.dashboard.form.Input
@import dev.muster.manager.dashboard.view.form.FormView
@param FormView form
@param Input.Block block
!{var volume = form.volumes().getOrDefault(block.volume(), new FormView.VolumeNote("", ""));}
<div class="block" id="${block.id()}">
  @if(!block.title().isEmpty())
    <h2>${block.title()}</h2>
  @endif
  @if(!(block.note() + volume.text()).isEmpty())
    <p class="muted">
      ${block.note()}${volume.text()}
      @if(!volume.link().isEmpty())
        <a href="${volume.link()}">Change them for all services</a>
      @endif
    </p>
  @endif
  @template.formInputs(form = form, inputs = block.inputs())
  @for(var list : block.lists())
    <div class="rows">
      @for(var row : list.rows())
        @template.formRow(form = form, row = row, noun = list.noun())
      @endfor
      <template>@template.formRow(form = form, row = list.blank(), noun = list.noun())</template>
      <button type="button" class="quiet" data-add-row="${list.blank().name()}"
              disabled="${!form.may(list.blank().name())}">@template.icon(name = "plus")Add a ${list.noun()}</button>
      @if(list.more() > 0)
        <p class="muted">${list.more()} more are not shown, and stay as they are.</p>
      @endif
    </div>
  @endfor
</div>
