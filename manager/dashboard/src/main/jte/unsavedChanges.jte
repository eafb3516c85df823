@import dev.muster.manager.dashboard.view.stack.UnsavedChange
@import dev.muster.manager.text.Words
@import java.util.List
@param List<UnsavedChange> changes
@if(!changes.isEmpty())
  <section class="section" id="unsaved">
    @template.heading(title = "Not in the stack file", note = "The next deploy undoes this, unless its file has it")
    <div class="stack">
      @for(var change : changes)
        <p>
          <i class="mark warn"></i> <a href="/services/${change.service()}">${change.service()}</a>
          @if(change.fields().isEmpty())
            <span class="muted">was changed after the last deploy</span>
          @else
            <span class="muted">differs in ${Words.few(change.fields())}</span>
          @endif
        </p>
        @if(!change.lines().isEmpty())
          @template.command(text = change.lines())
        @endif
      @endfor
    </div>
  </section>
@endif
