@import dev.muster.manager.dashboard.view.Meter
@import dev.muster.manager.dashboard.view.TaskGrid
@import java.util.function.Function
@param String name
@param String total
@param TaskGrid grid
@param Function<TaskGrid.Column, Meter> meter
<tr>
  <th scope="row">${name}</th>
  <td class="num">@if(!total.isEmpty())${total}<span class="u"> %</span>@endif</td>
  @for(var node : grid.columns())
    <td>@if(node.gone().isEmpty())@template.meter(meter = meter.apply(node))@endif</td>
  @endfor
  <td></td>
</tr>
