@import dev.muster.manager.dashboard.view.node.ContentsView
@import java.util.Map
@param String title
@param ContentsView.Table table
@param String removeFrom
@if(!table.rows().isEmpty())
  @template.table(css = "responsive contents items", head = @`
    <th>${title}</th>
    <th>Used by</th>
    <th class="num">Size</th>
    <td></td>
  `, rows = @`
    @for(var row : table.rows())
      <tr>
        <th scope="row">${row.name()}</th>
        <td class="wide">
          @if(row.use().isEmpty())
            <i class="mark off"></i><span class="muted">not used</span>
          @else
            ${row.use()}
          @endif
        </td>
        <td class="num" data-label="${title} size">${row.size()}</td>
        <td class="num">@if(!removeFrom.isEmpty())
          <form data-path="/do/check-volume">
            @template.fields(fields = Map.of("node", removeFrom, "volume", row.name()))
            <button class="plain" aria-label="Remove the volume ${row.name()}">Remove…</button>
          </form>
        @endif</td>
      </tr>
    @endfor
  `)
@endif
@if(table.more() > 0)
  <p class="muted">${table.more()} smaller ones are not shown. Filter by name.</p>
@endif
