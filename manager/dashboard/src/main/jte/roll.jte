@import dev.muster.manager.dashboard.view.TaskGrid
@param TaskGrid roll
<table class="roll">
  <colgroup>
    <col class="name">
    <col class="sum">
    <col span="${roll.columns().size() + 1}">
  </colgroup>
  <thead>
    <tr>
      <th><span class="vh">Service</span></th>
      <td></td>
      @for(var node : roll.columns())
        <th scope="col">
          <a href="/nodes/${node.id()}">${node.name()}</a>
          <small>
            @if(node.says().equals("ready"))
              ${node.role()}
            @else
              @template.status(mark = node.mark(), text = node.says())
            @endif
          </small>
        </th>
      @endfor
      <th scope="col">
        <span class="v">no node</span>
        <small>waiting</small>
      </th>
    </tr>
  </thead>
  <tbody>
    @for(int r = 0; r < roll.rows().size(); r++)
      !{var row = roll.rows().get(r);}
      <tr class="${row.lit() ? "lit" : null}">
        <th scope="row"><a href="/services/${row.service().name()}">${row.service().name()}</a></th>
        <td class="num ${row.service().mark().isTrouble() ? "" : "soft"}">
          ${row.service().running()} / ${row.service().desired()}
        </td>
        @for(int n = 0; n < row.cells().size(); n++)
          @if(!roll.columns().get(n).gone().isEmpty())
            @if(r == 0)
              <td class="gone" rowspan="${roll.rows().size()}"><span>${roll.columns().get(n).gone()}</span></td>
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
    @template.usageRow(name = "CPU", total = roll.total().get(0), grid = roll, meter = node -> node.use().cpu())
    @template.usageRow(name = "Memory", total = roll.total().get(1), grid = roll, meter = node -> node.use().memory())
    @template.usageRow(name = "Disk", total = roll.total().get(2), grid = roll, meter = node -> node.use().disk())
  </tfoot>
</table>
@if(roll.more() > 0)
  <p class="soft"><a href="/services">${roll.more()} more services</a></p>
@endif
