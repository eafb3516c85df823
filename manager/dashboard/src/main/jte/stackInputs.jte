@import dev.muster.manager.dashboard.view.deploy.StackInputsView
@import dev.muster.manager.dashboard.view.deploy.StackInputsView.Source
@import java.util.List
@param StackInputsView inputs
@param List<String> secrets
<div data-inputs>
  @if(!inputs.files().isEmpty())
    <h3 id="named-files">Referenced files</h3>
    @for(var file : inputs.files())
      <div class="input" id="upload.${file.id()}">
        <label>
          <span>${file.label()}</span>
          <input type="file" data-upload="${file.key()}" data-needed="${file.source() == Source.NEEDED ? "1" : null}">
        </label>
        <p class="muted">
          @if(file.problem().isEmpty())
            !{var mark = file.source() == Source.NEEDED ? "warn" : file.source() == Source.NONE ? "off" : "ok";}
            <i class="mark ${mark}"></i>
            ${file.status("optional")}
          @else
            <i class="mark bad"></i> ${file.problem()}
          @endif
          @if(file.source() == Source.GIVEN)
            <button type="button" class="plain" data-forget="${file.key()}">Undo</button>
          @endif
        </p>
      </div>
    @endfor
    <p class="muted" id="file-limits">Up to 5 MB together: 500 kB for a secret, 1,000 kB for a config.</p>
  @endif
  @if(!secrets.isEmpty())
    <h3 id="named-secrets">Secrets to create</h3>
    @for(var secret : secrets)
      <p class="needed-secret">
        <i class="mark warn"></i><span>${secret}</span>
        <button type="button" data-dialog="create-secret" data-secret="${secret}" data-needed="1"
                aria-label="Create ${secret}…">Create…</button>
      </p>
    @endfor
  @endif
  @if(!inputs.variables().isEmpty())
    <h3 id="named-variables">Variables</h3>
    @for(var variable : inputs.variables())
      <div class="input" id="variable.${variable.id()}">
        <label>
          <span>${variable.label()}</span>
          <input type="password" name="variable.${variable.key()}" autocomplete="new-password"
                 placeholder="${variable.status("not set")}"
                 data-needed="${variable.source() == Source.NEEDED ? "1" : null}">
        </label>
        @if(variable.removable())
          <label class="check muted">
            <input type="checkbox" name="unset.${variable.key()}" value="1"
                   aria-label="Remove the value of ${variable.label()}"> Remove the value
          </label>
        @endif
      </div>
    @endfor
    <p class="muted" id="variable-note">
      The cluster keeps the values for the next deploy. Leave a field empty to use the kept one.
    </p>
  @endif
</div>
