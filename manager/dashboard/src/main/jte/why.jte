@import dev.muster.manager.dashboard.view.service.Diagnosis
@import dev.muster.manager.dashboard.view.Frame
@param Frame frame
@param Diagnosis why
<section class="section">
  <header>
    <h2>Why</h2>
    <p>${why.where()}</p>
  </header>
  <div class="stack">
    <div class="diagnosis">
      <i class="mark ${why.where().isEmpty() ? "warn" : "bad"}"></i>
      <p>
        <b>${why.what()}</b>
        @if(!why.hint().isEmpty())
          <br>
          <span class="muted">${why.hint()}</span>
        @endif
      </p>
    </div>
    @if(!why.task().isEmpty())
      <ol class="well lines last" id="last-lines" data-lines="/lines?tail=10&amp;task=${why.task()}"
          aria-label="Last lines of the task that failed"></ol>
    @endif
    @template.fixes(frame = frame, fixes = why.fixes(), ranked = true)
    @if(!why.original().isEmpty())
      <details id="original" class="original" data-keep="${Integer.toString(why.original().hashCode())}">
        <summary>Original error</summary>
        <p class="well">${why.original()}</p>
      </details>
    @endif
  </div>
</section>
@template.labelNode(frame = frame, label = why.label())
