@import dev.muster.manager.dashboard.view.Meter
@import dev.muster.manager.dashboard.view.cluster.TaskGrid
@import java.util.function.Function
@param String name
@param TaskGrid grid
@param Function<Meter.Host, Meter> meter
!{var total = meter.apply(grid.total());}
<tr>
  <th scope="row">${name}</th>
  <td class="num">@if(total.known())${total.used()}<span class="unit">%</span>@endif</td>
  @for(var node : grid.columns())
    <td>@if(node.gone().isEmpty())@template.meter(meter = meter.apply(node.use()))@endif</td>
  @endfor
  <td></td>
</tr>
