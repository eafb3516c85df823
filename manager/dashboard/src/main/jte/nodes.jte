@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.node.NodesView
@import dev.muster.rpc.UserRole
@param Frame frame
@param NodesView view
@template.frame(frame = frame, actions = @`
  @template.action(frame = frame, role = UserRole.ADMIN, text = "Add a node…", dialog = "add-node", css = "primary")
`, content = @`
  <section class="section">
    @template.heading(title = "Nodes", note = "Problems first. Bars: used, with a tick at what is reserved.")
    <div class="stack">
      @template.filter(filter = view.nodes().filter(), what = "name, role, label")
      @if(!view.nodes().rows().isEmpty())
        @template.table(head = @`
          <th>Name</th>
          <th>State</th>
          <th>Role</th>
          <th class="num">CPU</th>
          <th class="num">Memory</th>
          <th class="num">Disk</th>
          <th class="num">Tasks</th>
          <th>Labels</th>
          <th><span class="sr-only">Action</span></th>
        `, rows = @`
          @for(var row : view.nodes().rows())
            <tr>
              <th scope="row"><a href="/nodes/${row.id()}">${row.name()}</a></th>
              <td>
                <i class="mark ${row.mark().css()}"></i><span>${row.status()}
                  <span class="muted nowrap">${row.more()}</span></span>
              </td>
              <td class="secondary">${row.role()}</td>
              <td class="num usage" data-label="CPU">@template.usage(meter = row.use().cpu())</td>
              <td class="num usage" data-label="Memory">@template.usage(meter = row.use().memory())</td>
              <td class="num usage" data-label="Disk">@template.usage(meter = row.use().disk())</td>
              <td class="num secondary">${row.tasks()}</td>
              <td class="mono secondary">${row.labels()}</td>
              <td class="num">@if(frame.may(UserRole.ADMIN) && row.drains())
                <button data-remote-dialog="drain" data-from="/nodes/${row.id()}">Drain…</button>
              @endif</td>
            </tr>
          @endfor
        `)
      @endif
      @template.pager(page = view.nodes(), what = "nodes")
    </div>
  </section>
  @if(frame.may(UserRole.ADMIN))
    @template.nodeAdd()
  @endif
`)
