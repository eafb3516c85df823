@import dev.muster.manager.dashboard.view.node.PruneView
@param PruneView view
<h2>${view.title()}</h2>
<p>${view.note()}</p>
@if(!view.rows().isEmpty())
  <table class="contents">
    <tbody>
      @for(var row : view.rows())
        <tr>
          <td class="muted">${row.kind()}</td>
          <th scope="row">
            ${row.name()}
            @if(!row.remark().isEmpty())
              <div class="muted"><i class="mark ${row.mark().css()}"></i> ${row.remark()}</div>
            @endif
          </th>
          <td class="num">${row.size()}</td>
        </tr>
      @endfor
    </tbody>
  </table>
@endif
