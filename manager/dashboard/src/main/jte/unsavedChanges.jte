@import dev.muster.manager.dashboard.view.deploy.UnsavedChange
@import java.util.List
@param List<UnsavedChange> changes
@if(!changes.isEmpty())
  <section class="section" id="unsaved">
    @template.heading(title = "Not in the stack file", note = "The next deploy undoes this, unless its file has it")
    <div class="stack">
      @for(var change : changes)
        <p>
          <i class="mark warn"></i> <b>${change.service()}</b> <span class="muted">${change.text()}</span>
        </p>
        @if(!change.lines().isEmpty())
          @template.command(text = change.lines())
        @endif
      @endfor
    </div>
  </section>
@endif
