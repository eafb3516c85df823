@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.settings.SettingsForm.Type
@import dev.muster.manager.dashboard.view.settings.SettingsView
@import dev.muster.rpc.UserRole
@import gg.jte.Content
@param Frame frame
@param SettingsView.Group group
@param String subject
@param Content note
!{var may = frame.may(UserRole.ADMIN);}
@if(!group.facts().isEmpty())
  <div class="part">@template.facts(facts = group.facts())</div>
@endif
<form id="${group.key()}" class="fields" data-path="/do/${group.form().action()}" data-keep="${group.key()}">
  @for(var entry : group.form().entries())
    !{var wide = entry.type() == Type.FILE || entry.type() == Type.PASSWORDS;}
    @if(may || !entry.isSecret())
      <label class="field ${wide ? "full" : "double"}">
        <span>${entry.label()}</span>
        @if(wide || entry.type() == Type.LIST)
          <textarea name="${entry.name()}" rows="2" placeholder="${entry.hint()}" spellcheck="false" autocomplete="off"
                    readonly="${!may}">
${entry.value()}</textarea>
        @else
          <input name="${entry.name()}" type="${entry.isSecret() ? "password" : "text"}" value="${entry.value()}"
                 placeholder="${entry.hint()}" autocomplete="${entry.isSecret() ? "new-password" : "off"}"
                 spellcheck="false" readonly="${!may}">
        @endif
      </label>
    @endif
  @endfor
  <p class="muted">${note}</p>
  @template.settingsSubmit(frame = frame, key = group.key(), shown = group.form().fingerprint(), text = subject)
</form>
