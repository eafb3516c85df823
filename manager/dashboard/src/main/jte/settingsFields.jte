@import dev.muster.manager.dashboard.view.settings.SettingsForm.Entry
@import dev.muster.manager.dashboard.view.settings.SettingsForm.Type
@import java.util.List
@param List<Entry> entries
@param boolean may
@for(var entry : entries)
  !{var lines = entry.type() != Type.LINE && entry.type() != Type.PASSWORD;}
  @if(may || !entry.isSecret())
    <label class="field ${lines ? "full" : "double"}">
      <span>${entry.label()}</span>
      @if(lines)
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
