@import dev.muster.manager.dashboard.view.cluster.TaskGrid
@param TaskGrid grid
<table class="task-grid">
  <colgroup>
    <col class="name">
    <col class="count">
    <col span="${grid.columns().size() + 1}">
  </colgroup>
  <thead>
    <tr>
      <th><span class="sr-only">Service</span></th>
      <td></td>
      @for(var node : grid.columns())
        <th scope="col">
          <a href="/nodes/${node.id()}" title="${node.name()}">${node.name()}</a>
          <small>
            @if(node.status().equals("ready"))
              ${node.role()}
            @else
              @template.status(mark = node.mark(), text = node.status())
            @endif
          </small>
        </th>
      @endfor
      <th scope="col">
        <span class="vertical">No node</span>
        <small>waiting</small>
      </th>
    </tr>
  </thead>
  <tbody>
    @for(int r = 0; r < grid.rows().size(); r++)
      !{var row = grid.rows().get(r);}
      <tr class="${row.highlighted() ? "highlighted" : null}">
        !{var name = row.service().name();}
        <th scope="row"><a href="/services/${name}" title="${name}">${name}</a></th>
        <td class="num ${row.service().isShort() ? "bold" : "muted"}">
          ${row.service().running()} / ${row.service().desired()}
        </td>
        @for(int n = 0; n < row.cells().size(); n++)
          @if(!grid.columns().get(n).gone().isEmpty())
            @if(r == 0)
              <td class="inactive" rowspan="${grid.rows().size()}"><span>${grid.columns().get(n).gone()}</span></td>
            @endif
          @else
            <td>@template.dots(dots = row.cells().get(n))</td>
          @endif
        @endfor
        <td>@template.dots(dots = row.waiting())</td>
      </tr>
    @endfor
  </tbody>
  <tfoot>
    @template.usageRow(name = "CPU", grid = grid, meter = use -> use.cpu())
    @template.usageRow(name = "Memory", grid = grid, meter = use -> use.memory())
    @template.usageRow(name = "Disk", grid = grid, meter = use -> use.disk())
  </tfoot>
</table>
@if(grid.more() > 0)
  <footer><a href="/services">${grid.more()} more services</a></footer>
@endif
