@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.settings.TargetKind
@import dev.muster.manager.dashboard.view.settings.TargetView
@import dev.muster.rpc.UserRole
@import java.util.Map
@param Frame frame
@param TargetView view
!{var key = "target-" + view.fingerprint();}
@if(view.isSet())
  <div class="part">
    @template.facts(facts = view.facts())
    <p class="muted">
      The state is sent within a minute of each change, and every six hours.
      <a href="/volumes">Volumes</a> shows the backups of each volume.
    </p>
    <form id="back-up-state" class="actions" data-path="/do/back-up-state" data-keep="${key}">
      @template.action(frame = frame, role = UserRole.ADMIN, text = "Back up the state now")
      @template.action(
        frame = frame, role = UserRole.ADMIN, text = "Remove the target…", dialog = "remove-target", css = "danger")
      <span class="muted working">Waiting for the result…</span>
      <p class="error mistake" role="alert" hidden></p>
    </form>
  </div>
@endif
@if(frame.may(UserRole.ADMIN))
  <form id="${key}" class="fields" data-path="/do/set-backup-target" data-keep="${key}">
    <div class="switch" role="radiogroup" aria-label="Kind of target">
      @for(var kind : TargetKind.values())
        <label>
          <input type="radio" name="kind" value="${kind.word()}" checked="${kind == view.kind()}">${kind.label()}
        </label>
      @endfor
    </div>
    @for(var kind : TargetKind.values())
      <div class="fields" data-kind="${kind.word()}">
        <label class="field full">
          <span>Address</span>
          <input name="address-${kind.word()}" value="${kind == view.kind() ? view.address() : ""}"
                 placeholder="${kind.example()}" autocomplete="off" spellcheck="false">
        </label>
        @for(var variable : kind.variables())
          <label class="field double">
            <span>${variable.label()}</span>
            <input name="${variable.key()}" type="${variable.isPassword() ? "password" : "text"}"
                   placeholder="${view.stored().contains(variable.key()) ? "Stored for the present address" : ""}"
                   autocomplete="${variable.isPassword() ? "new-password" : "off"}" spellcheck="false">
          </label>
        @endfor
        @if(kind == view.kind() && !kind.variables().isEmpty() && !view.stored().isEmpty())
          <label class="check">
            <input type="checkbox" name="forget-${kind.word()}" value="1">
            Remove the stored values of empty fields, instead of keeping them
          </label>
        @endif
        @if(!kind.warning().isEmpty())
          <p class="muted">${kind.warning()}</p>
        @endif
      </div>
    @endfor
    <details>
      <summary>Use existing backups</summary>
      <div class="fields">
        <label class="field double">
          <span>Volumes password</span><input name="volumes-password" type="password" autocomplete="new-password">
        </label>
        <label class="field double">
          <span>State password</span><input name="state-password" type="password" autocomplete="new-password">
        </label>
      </div>
    </details>
    <p class="muted">
      The target is saved only if this manager can open it. Every node needs restic, and access to the target.
    </p>
    @template.settingsSubmit(frame = frame, key = key, shown = view.fingerprint(), text = "the backup target")
  </form>
  @if(view.isSet())
    @template.dialog(
      id = "remove-target",
      path = "/do/remove-backup-target",
      title = "Remove the backup target?",
      command = "muster backup target --rm",
      button = "Remove",
      fields = Map.of("shown", view.fingerprint()),
      content = @`
        <p>
          All backups stop: those of the state, and of ${view.volumes()} ${view.volumes() == 1 ? "volume" : "volumes"}.
          Nothing is deleted at ${view.address()}.
        </p>
        @template.warning(text = "The cluster forgets the two passwords. You need them to read these backups.")
        @template.confirmation(label = "Type “stop all backups”")
      `)
  @endif
@else
  <p class="part muted">Changing this needs the role admin.</p>
@endif
