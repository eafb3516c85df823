@import dev.muster.manager.dashboard.view.cluster.Overview
@param Overview view
<section class="section">
  <header>
    <h2>Tasks by node</h2>
    <p>${view.nodes()}</p>
    @if(view.nodeColumns().isPresent())
      <p><b id="highlighted">${view.nodeColumns().get().highlighted()}</b></p>
    @endif
    <a class="end" href="/nodes">All nodes</a>
  </header>
  @if(view.taskGrid().isPresent())
    <div class="flush">@template.taskGrid(grid = view.taskGrid().get())</div>
  @else
    !{var columns = view.nodeColumns().orElseThrow();}
    <div class="flush">
      @template.nodeColumns(nodeColumns = columns)
      <footer>
        <span>
          Each column is a node, and each dot is
          @if(columns.tasksPerDot() > 1)
            ${columns.tasksPerDot()} of its tasks, or one task with a problem.
          @else
            one of its tasks.
          @endif
          Problems are on the left.
        </span>
        @for(var group : view.groups())
          <a href="${view.query().with("group", group)}">By ${group.substring(12)}</a>
        @endfor
      </footer>
    </div>
  @endif
</section>
