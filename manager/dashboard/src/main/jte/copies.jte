@import dev.muster.manager.dashboard.view.volume.CopiesView
@import dev.muster.manager.monitoring.health.Mark
@param CopiesView copies
<section class="section">
  @template.heading(title = "Newest copies", note = "If a host or all hosts are lost, newer data is lost too.")
  @template.table(head = @`
    <th>Data</th>
    <th>Node</th>
    <th>On another host</th>
    <th>Outside the cluster</th>
    <th>Notes</th>
  `, rows = @`
    @for(var row : copies.rows())
      <tr>
        <th scope="row">
          @if(row.link().isEmpty())${row.name()}@else<a href="${row.link()}">${row.name()}</a>@endif
        </th>
        <td data-label="Node">${row.node()}</td>
        <td data-label="On another host">
          @if(row.otherNode().isEmpty())
            <span class="muted">none</span>
          @elseif(row.otherNodeAt().isPresent())
            ${row.otherNode()}, @template.age(age = row.otherNodeAt().get()) ago
          @else
            ${row.otherNode()}, current
          @endif
        </td>
        <td data-label="Outside the cluster">
          @if(row.outsideAt().isPresent())
            @template.age(age = row.outsideAt().get()) ago
          @else
            <span class="muted">none</span>
          @endif
        </td>
        <td class="wide">
          @for(var problem : row.problems())
            <div>@template.status(mark = Mark.WARN, text = problem)</div>
          @endfor
          @for(var note : row.notes())
            <div class="muted">${note}</div>
          @endfor
        </td>
      </tr>
    @endfor
  `)
</section>
