@import dev.muster.manager.dashboard.view.stack.DeployRow
@import java.util.List
@param List<DeployRow> deploys
@param boolean may
@if(!deploys.isEmpty())
  <section class="section">
    @template.heading(title = "Deploys")
    <table class="revisions responsive">
      <tbody>
        @for(var deploy : deploys)
          <tr>
            <th scope="row">${deploy.number()}</th>
            <td class="nowrap">
              @template.clock(time = deploy.made())
              <span class="muted">${deploy.by()}</span>
            </td>
            <td class="nowrap">@template.status(mark = deploy.mark(), text = deploy.result())</td>
            <td class="wide">
              ${deploy.changes()}
              @if(!deploy.detail().isEmpty())
                <br><span class="muted">${deploy.detail()}</span>
              @endif
            </td>
            <td>@if(!deploy.equals(deploys.getFirst()))
              <form id="deploy${deploy.number()}" data-dialog-from="/do/plan-stack-rollback">
                @template.fields(fields = deploy.back())
                <button class="plain" disabled="${!may}">Roll back to ${deploy.number()}…</button>
              </form>
            @endif</td>
          </tr>
        @endfor
      </tbody>
    </table>
  </section>
@endif
