@import dev.muster.manager.dashboard.view.node.ContentsView
@param ContentsView view
@param String node
@param boolean may
@template.facts(facts = view.totals())
<p class="muted" role="status">Measured at ${view.measured().clock()}. A node measures again after 30 seconds.</p>
@if(!view.containers().rows().isEmpty())
  @template.table(css = "responsive contents", head = @`
    <th>Container</th>
    <th>State</th>
    <th>Image</th>
    <th>Ports on the node</th>
    <th class="num">Age</th>
    <th class="num">Size</th>
  `, rows = @`
    @for(var row : view.containers().rows())
      <tr>
        <th scope="row">
          @if(row.task().isEmpty())
            ${row.name()}
          @else
            <a href="/tasks/${row.task()}">${row.name().replace("." + row.task(), "")}</a>
          @endif
        </th>
        <td class="nowrap">@template.status(mark = row.mark(), text = row.use())</td>
        <td class="wide">${row.image()}</td>
        <td class="wide mono">${row.ports()}</td>
        <td class="num" data-label="Age">@template.age(age = row.age())</td>
        <td class="num" data-label="Size">${row.size()}</td>
      </tr>
    @endfor
  `)
@endif
@if(view.containers().more() > 0)
  <p class="muted">${view.containers().more()} more are not shown. Filter by name.</p>
@endif
@template.nodeItems(title = "Image", table = view.images(), removeFrom = "")
@template.nodeItems(title = "Volume", table = view.volumes(), removeFrom = may ? node : "")
