@import dev.muster.manager.dashboard.view.stack.DeployRow
@import java.util.List
@param List<DeployRow> deploys
@if(!deploys.isEmpty())
  <section class="section">
    <header><h2>Recent deploys</h2><a class="end" href="/stacks">All stacks</a></header>
    <ol class="flush feed">
      @for(var deploy : deploys)
        <li>
          <i class="mark ${deploy.mark().css()}"></i>
          <a href="/stacks/${deploy.stack()}">
            <b>${deploy.stack()}</b> <span class="muted">#${deploy.number()}</span>
          </a>
          <time datetime="${deploy.made().exact()}">${deploy.made().dateTime()}</time>
          <small>${deploy.outcome()}</small>
        </li>
      @endfor
    </ol>
  </section>
@endif
