@import dev.muster.manager.dashboard.view.Fix
@import dev.muster.manager.dashboard.view.Frame
@import java.util.List
@param Frame frame
@param List<Fix> fixes
@param boolean ranked = false
@if(!fixes.isEmpty())
  <div class="actions">
    @for(var fix : fixes)
      @template.fix(frame = frame, fix = fix, css = ranked && !fix.equals(fixes.getFirst()) ? "quiet" : null)
    @endfor
  </div>
@endif
