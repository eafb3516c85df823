@import dev.muster.manager.dashboard.view.deploy.PlanView
@import dev.muster.manager.monitoring.health.Mark
@param PlanView plan
@for(var note : plan.notes())
  <div class="diagnosis" data-line="${note.line() > 0 ? Integer.toString(note.line()) : null}"
       data-file="${note.file()}" data-short="${note.what()}">
    <i class="mark ${plan.mark() == Mark.BAD ? "bad" : "warn"}"></i>
    <p>
      @template.message(text = note.text())
      @if(note.line() > 0)
        <button type="button" class="plain" data-go-to-line>Go to the line</button>
      @endif
    </p>
  </div>
@endfor
