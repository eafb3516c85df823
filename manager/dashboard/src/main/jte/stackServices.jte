@import dev.muster.manager.dashboard.view.stack.StackView
@param StackView view
<section class="section">
  <header>
    <h2>Services</h2>
    <p>${view.tasks()}</p>
    @if(view.services().size() < view.health().size())
      <a class="end" href="/services?stack=${view.name()}">All ${view.health().size()} services</a>
    @endif
  </header>
  @template.table(css = "responsive stacked", head = @`
    <th>Name</th>
    <th>State</th>
    <th>Tasks</th>
    <th>Image</th>
    <th class="num">CPU (cores)</th>
    <th class="num">Memory</th>
  `, rows = @`
    @for(var service : view.services())
      !{var health = service.row().health();}
      <tr>
        <th scope="row"><a href="/services/${health.name()}">${health.name()}</a></th>
        <td class="state">@template.status(mark = health.mark(), text = service.status())</td>
        <td class="nowrap beside">
          ${health.running()} / ${health.desired()}
          <span class="task-marks">@for(var mark : service.tasks())<i class="mark ${mark.css()}"></i>@endfor</span>
        </td>
        <td class="mono secondary">${service.row().image()}</td>
        <td class="num secondary">${service.cores().isEmpty() ? "–" : service.cores()}</td>
        <td class="num secondary">${service.memory().isEmpty() ? "–" : service.memory()}</td>
      </tr>
    @endfor
  `)
</section>
