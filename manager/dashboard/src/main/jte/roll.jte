@import dev.muster.manager.dashboard.view.TaskGrid
@param TaskGrid roll
<table class="roll">
  <colgroup><col class="name"><col class="sum"><col span="${roll.columns().size() + 1}"></colgroup>
  <thead><tr><th><span class="vh">Service</span></th><td></td>
  @for(var node : roll.columns())
    <th scope="col"><a href="/nodes/${node.id()}">${node.name()}</a><small>@if(node.says().equals("ready"))${node.role()}@else<i class="m ${node.mark().css()}"></i><span>${node.says()}</span>@endif</small></th>
  @endfor
  <th scope="col"><span class="v">no node</span><small>waiting</small></th></tr></thead>
  <tbody>
  @for(int r = 0; r < roll.rows().size(); r++)
    !{var row = roll.rows().get(r);}
    <tr class="${row.lit() ? "lit" : null}"><th scope="row"><a href="/services/${row.service().name()}">${row.service().name()}</a></th><td class="num ${row.service().mark().isTrouble() ? "" : "soft"}">${row.service().running()} / ${row.service().desired()}</td>
    @for(int n = 0; n < row.cells().size(); n++)@if(!roll.columns().get(n).gone().isEmpty())@if(r == 0)<td class="gone" rowspan="${roll.rows().size()}"><span>${roll.columns().get(n).gone()}</span></td>@endif@else<td>@template.dots(dots = row.cells().get(n))</td>@endif@endfor
    <td>@template.dots(dots = row.waiting())</td></tr>
  @endfor
  </tbody>
  <tfoot>
    <tr><th scope="row">CPU</th><td class="num">@if(!roll.total().get(0).isEmpty())${roll.total().get(0)}<span class="u"> %</span>@endif</td>@for(var node : roll.columns())<td>@if(node.gone().isEmpty())@template.meter(meter = node.use().cpu())@endif</td>@endfor<td></td></tr>
    <tr><th scope="row">Memory</th><td class="num">@if(!roll.total().get(1).isEmpty())${roll.total().get(1)}<span class="u"> %</span>@endif</td>@for(var node : roll.columns())<td>@if(node.gone().isEmpty())@template.meter(meter = node.use().memory())@endif</td>@endfor<td></td></tr>
    <tr><th scope="row">Disk</th><td class="num">@if(!roll.total().get(2).isEmpty())${roll.total().get(2)}<span class="u"> %</span>@endif</td>@for(var node : roll.columns())<td>@if(node.gone().isEmpty())@template.meter(meter = node.use().disk())@endif</td>@endfor<td></td></tr>
  </tfoot>
</table>
@if(roll.more() > 0)<p class="soft"><a href="/services">${roll.more()} more services</a></p>@endif
