@import dev.muster.manager.dashboard.view.Fix
@import dev.muster.manager.dashboard.view.Frame
@import java.util.List
@param Frame frame
@param List<Fix> fixes
!{var offered = fixes.stream().filter(fix -> frame.may(fix.role())).toList();}
@if(!offered.isEmpty())
  <div class="actions">
    @for(var fix : offered)
      @if(fix.dialog().isEmpty())
        <a class="btn" href="${fix.address()}">${fix.label()}</a>
      @else
        <button data-remote-dialog="${fix.dialog()}" data-from="${fix.address()}">${fix.label()}</button>
      @endif
    @endfor
  </div>
@endif
