@import dev.muster.manager.dashboard.view.Frame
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
  !{var rare = group.form().rareEntries();}
  @template.settingsFields(entries = group.form().entries().subList(0, group.form().common()), may = may)
  @if(!rare.isEmpty())
    <details open="${rare.stream().anyMatch(entry -> !entry.value().isEmpty())}">
      <summary>${group.form().rare()}</summary>
      <div class="fields">@template.settingsFields(entries = rare, may = may)</div>
    </details>
  @endif
  <p class="muted">${note}</p>
  @template.settingsSubmit(frame = frame, key = group.key(), shown = group.form().fingerprint(), text = subject)
</form>
