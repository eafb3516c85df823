@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.stack.Deploys
@import dev.muster.rpc.UserRole
@param Frame frame
@param Deploys deploys
@if(!deploys.rows().isEmpty())
  <section class="section" id="deploys">
    @template.heading(title = "Deploys")
    @template.table(css = "responsive stacked deploys", head = @`
      <th>No.</th>
      <th>Changes</th>
      <th>Result</th>
      <td></td>
    `, rows = @`
      @for(var deploy : deploys.rows())
        <tr>
          <th scope="row">#${deploy.number()}</th>
          <td>
            ${deploy.changes()}
            <small>
              @if(!deploy.commit().isEmpty())<code>${deploy.commit()}</code> ·@endif
              @if(!deploy.by().isEmpty())${deploy.by()} ·@endif
              @template.clock(time = deploy.made())
            </small>
          </td>
          <td>
            @template.result(mark = deploy.mark(), text = deploy.result())
            @if(deploy.number() == deploys.current())
              <span class="current">Current</span>
            @endif
            <small>${deploy.detail()}</small>
          </td>
          <td class="row-action">@if(deploys.targets().contains(deploy.number()))
            <form id="deploy${deploy.number()}" data-dialog-from="/do/plan-stack-rollback">
              <input type="hidden" name="stack" value="${deploy.stack()}">
              <input type="hidden" name="to" value="${deploy.number()}">
              @template.action(
                frame = frame, role = UserRole.OPERATOR, text = "Roll back to " + deploy.number() + "…")
            </form>
          @elseif(!deploy.canary().isEmpty())
            <a class="btn quiet" href="/services/${deploy.canary()}">View canary</a>
          @elseif(!deploy.failed().isEmpty())
            <a class="btn quiet" href="/logs?service=${deploy.failed()}">View logs</a>
          @endif</td>
        </tr>
      @endfor
    `)
  </section>
@endif
