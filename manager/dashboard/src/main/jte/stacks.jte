@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.stack.StacksView
@param Frame frame
@param StacksView view
@template.frame(
  frame = frame,
  actions = @`<a class="btn" href="/deploy">Deploy a stack file…</a>`,
  content = @`
    <section class="section">
      @template.heading(title = "Stacks", note = "trouble first")
      <div class="stack">
        @template.filter(filter = view.stacks().filter(), what = "name")
        @if(!view.stacks().rows().isEmpty())
          @template.table(head = @`
            <th>Name</th>
            <th>State</th>
            <th class="num">Services</th>
            <th class="num">Tasks</th>
            <th>Deployed</th>
          `, rows = @`
            @for(var row : view.stacks().rows())
              <tr>
                <th scope="row"><a href="/stacks/${row.name()}">${row.name()}</a></th>
                <td class="wide">@template.status(mark = row.mark(), text = row.status())</td>
                <td class="num" data-label="Services">${row.services()}</td>
                <td class="num" data-label="Tasks">${row.running()} / ${row.desired()}</td>
                <td data-label="Deployed">@if(row.deployed().isPresent())
                  @template.clock(time = row.deployed().get())
                  @if(!row.by().isEmpty())
                    <span class="muted">by ${row.by()}</span>
                  @endif
                @endif</td>
              </tr>
            @endfor
          `)
        @endif
        @template.pager(page = view.stacks(), what = "stacks")
      </div>
    </section>
  `)
