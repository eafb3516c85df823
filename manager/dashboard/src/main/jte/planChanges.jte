@import dev.muster.manager.dashboard.view.deploy.PlanView
@param PlanView plan
@if(!plan.changes().isEmpty())
  @template.table(css = "responsive stacked stack-plan", head = @`
    <th>Name</th>
    <th>Change</th>
  `, rows = @`
    @for(var change : plan.changes())
      <tr>
        <th scope="row">${change.name()} <small>${change.kind()}</small></th>
        <td>
          @if(change.created() || change.fields().isEmpty())
            ${change.does()}
          @endif
          @template.differences(fields = change.fields())
          @if(!change.restarts().isEmpty())
            <small>${change.restarts()} ${change.restarts().equals("1") ? "task restarts" : "tasks restart"}.</small>
          @endif
          @for(var sentence : change.first())
            <small>${sentence}</small>
          @endfor
        </td>
      </tr>
    @endfor
  `)
@endif
