@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.network.NetworkView
@import dev.muster.rpc.UserRole
@param Frame frame
@param NetworkView view
!{var may = frame.may(UserRole.OPERATOR);}
@template.frame(
  frame = frame,
  name = view.network().name(),
  menu = @`
    @template.action(
      frame = frame,
      role = UserRole.OPERATOR,
      text = "Remove…",
      dialog = "remove",
      css = "danger",
      blocked = view.inUse())
  `,
  content = @`
    <section class="section">
      @template.heading(title = "Services", note = "and the address at which the others reach them")
      @if(view.members().isEmpty())
        <p class="muted">There are none.</p>
      @else
        @template.table(head = @`
          <th>Name</th>
          <th>Address</th>
          <th class="num">Tasks</th>
        `, rows = @`
          @for(var member : view.members())
            <tr>
              <th scope="row"><a href="/services/${member.service()}">${member.service()}</a></th>
              @if(member.address().isEmpty())
                <td class="mono"><span class="muted">one per task</span></td>
              @else
                <td class="mono">${member.address()}</td>
              @endif
              <td class="num" data-label="Tasks">${member.tasks()}</td>
            </tr>
          @endfor
        `)
      @endif
    </section>
    @if(view.containers().found() > 0)
      <section class="section" id="containers">
        @template.heading(title = "Stand-alone containers")
        <div class="stack">
          @template.table(css = "responsive contents", head = @`
            <th>Name</th>
            <th>Address</th>
            <th>Node</th>
          `, rows = @`
            @for(var container : view.containers().rows())
              <tr>
                <th scope="row">${container.name()}</th>
                <td class="mono">${container.address().isEmpty() ? "none yet" : container.address()}</td>
                <td data-label="Node"><a href="/nodes/${container.nodeId()}">${container.node()}</a></td>
              </tr>
            @endfor
          `)
          @template.pager(page = view.containers(), what = "containers")
        </div>
      </section>
    @endif
    <section class="section">
      @template.heading(title = "Definition")
      @template.facts(facts = view.facts())
    </section>
    @if(may && view.network().removes())
      @template.dialog(
        id = "remove",
        path = "/do/remove-network",
        title = "Remove the network " + view.network().name() + "?",
        command = "muster network rm " + view.network().name(),
        button = "Remove",
        fields = view.fields(),
        content = @`
          <p>No service or container uses it.</p>
          @template.confirmation()
        `)
    @endif
  `)
