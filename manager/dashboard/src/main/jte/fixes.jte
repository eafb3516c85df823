@import dev.muster.manager.dashboard.view.Fix
@import dev.muster.manager.dashboard.view.Frame
@import java.util.List
@param Frame frame
@param List<Fix> fixes
@if(!fixes.isEmpty())
  <div class="actions">
    @for(var fix : fixes)
      @template.fix(frame = frame, fix = fix)
    @endfor
  </div>
@endif
