@import dev.muster.manager.dashboard.view.deploy.PlanView
@import dev.muster.manager.monitoring.health.Mark
@param PlanView plan
@for(var note : plan.notes())
  <div class="diagnosis" data-line="${note.line() > 0 ? Integer.toString(note.line()) : null}"
       data-file="${note.file()}" data-short="${note.what()}">
    <i class="mark ${plan.mark() == Mark.BAD ? "bad" : "warn"}"></i>
    <p>
      ${note.text()}
      @if(note.line() > 0)
        <button type="button" class="plain" data-go-to-line>Go to the line</button>
      @elseif(note.text().contains("muster registry login"))
        <a href="/registries" target="_blank">Add a login</a>
      @elseif(note.text().contains("muster backup target"))
        <a href="/settings#backups" target="_blank">Set a backup target</a>
      @elseif(note.text().contains("--route-ports"))
        <a href="/settings#certificates" target="_blank">Change the ports of routes</a>
      @elseif(note.text().matches("(?s).*secrets? not found.*"))
        <a href="/secrets" target="_blank">Create a secret</a>
      @endif
    </p>
  </div>
@endfor
