@import dev.muster.manager.dashboard.view.volume.VolumesView
@param VolumesView.Row row
@if(row.nodes().isEmpty())
  <span class="muted">no node</span>
@endif
@for(int i = 0; i < row.nodes().size(); i++)
  !{var node = row.nodes().get(i);}
  !{var comma = i + 1 < row.nodes().size() ? "," : "";}
  @if(node.isRemoved())
    <i class="mark ${node.mark().css()}"></i>${node.name()} <span class="muted">${node.status()}</span>${comma}
  @elseif(node.mark().isTrouble())
    <i class="mark ${node.mark().css()}"></i><a href="/nodes/${node.id()}">${node.name()}</a>
    <span class="muted">${node.status()}</span>${comma}
  @else
    <a href="/nodes/${node.id()}">${node.name()}</a>${comma}
  @endif
@endfor
@if(row.more() > 0)
  <span class="muted">and ${row.more()} more</span>
@endif
