@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.NodesView
@import dev.muster.rpc.UserRole
@param Frame frame
@param NodesView view
@template.frame(frame = frame, content = @`
  <section class="part">
    @template.heading(title = "Nodes", note = "Problems first. Bars: used, with a tick at what is reserved.")
    <div class="stack">
      @template.filter(filter = view.nodes().filter(), what = "name, role, label")
      @if(!view.nodes().rows().isEmpty())
        <table class="fold">
          <thead>
            <tr>
              <th>Name</th>
              <th>State</th>
              <th>Role</th>
              <th class="num">CPU</th>
              <th class="num">Memory</th>
              <th class="num">Disk</th>
              <th class="num">Tasks</th>
              <th>Labels</th>
              <th><span class="vh">Action</span></th>
            </tr>
          </thead>
          <tbody>
            @for(var row : view.nodes().rows())
              <tr>
                <th scope="row"><a href="/nodes/${row.id()}">${row.name()}</a></th>
                <td>
                  <i class="m ${row.mark().css()}"></i><span>${row.status()}
                    <span class="soft one">${row.more()}</span></span>
                </td>
                <td class="less">${row.role()}</td>
                <td class="num use" data-l="CPU">@template.usage(meter = row.use().cpu())</td>
                <td class="num use" data-l="Memory">@template.usage(meter = row.use().memory())</td>
                <td class="num use" data-l="Disk">@template.usage(meter = row.use().disk())</td>
                <td class="num less">${row.tasks()}</td>
                <td class="mono less">${row.labels()}</td>
                <td class="num">@if(frame.may(UserRole.ADMIN) && row.drains())
                  <button class="plain" data-borrow="drain" data-from="/nodes/${row.id()}">Drain…</button>
                @endif</td>
              </tr>
            @endfor
          </tbody>
        </table>
      @endif
      @template.pager(page = view.nodes(), what = "nodes")
    </div>
  </section>
`)
