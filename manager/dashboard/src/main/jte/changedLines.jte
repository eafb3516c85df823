@import dev.muster.manager.dashboard.view.payload.LineDifference.Change
@import dev.muster.manager.dashboard.view.payload.LineDifference.Line
@import java.util.List
@param List<Line> lines
<ol class="well lines">
  @for(var line : lines)
    <li>
      @if(line.change() == Change.ADDED)
        <span>+</span>
        <ins>${line.text()}</ins>
      @elseif(line.change() == Change.REMOVED)
        <span>−</span>
        <del>${line.text()}</del>
      @elseif(line.change() == Change.GAP)
        <span> </span>
        <span class="muted">…</span>
      @else
        <span> </span>
        <span>${line.text()}</span>
      @endif
    </li>
  @endfor
</ol>
