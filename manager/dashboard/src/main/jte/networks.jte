@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.network.NetworksView
@import dev.muster.rpc.UserRole
@param Frame frame
@param NetworksView view
!{var may = frame.may(UserRole.OPERATOR);}
@template.frame(
  frame = frame,
  actions = @`
    @template.action(
      frame = frame, role = UserRole.OPERATOR, text = "Create a network…", dialog = "create", css = "primary")
  `,
  content = @`
    <section class="section">
      @template.heading(title = "Networks of the cluster", note = "Services in one can talk to each other.")
      <div class="stack">
        @template.filter(filter = view.networks().filter(), what = "name, subnet, service")
        @if(!view.networks().rows().isEmpty())
          @template.table(head = @`
            <th>Name</th>
            <th>Used by</th>
            <th>Subnet</th>
            <th class="num">Addresses in use</th>
            <th>Kind</th>
            <th><span class="sr-only">Action</span></th>
          `, rows = @`
            @for(var row : view.networks().rows())
              <tr>
                <th scope="row"><a href="/networks/${row.name()}">${row.name()}</a></th>
                <td>
                  @if(row.hasOnlyContainers())
                    stand-alone containers
                  @else
                    @template.usedBy(users = row.users())
                  @endif
                </td>
                @if(row.error().isEmpty())
                  <td class="mono" data-label="Subnet">${row.subnet()}</td>
                @else
                  <td class="mono" data-label="Subnet"><i class="mark bad"></i><span>none</span></td>
                @endif
                <td class="num usage" data-label="Addresses">
                  <svg class="bar" aria-hidden="true">
                    <rect class="track" width="100%" height="4"/>
                    <rect width="${row.addresses().percent()}%" height="4"/>
                  </svg>${row.addresses().taken()}
                  <span class="muted">of ${row.addresses().all()}</span>
                </td>
                <td class="secondary">${row.kind()}</td>
                <td class="num">@if(may && row.removes())
                  <button class="plain" data-remote-dialog="remove"
                          data-from="/networks/${row.name()}">Remove…</button>
                @endif</td>
              </tr>
            @endfor
          `)
        @endif
        @template.pager(page = view.networks(), what = "networks")
      </div>
    </section>
    !{var host = view.host();}
    @template.nodeNetworks(node = host.id(), title = "Networks of " + host.name(), choice = @`
      @if(host.choices().size() > 4)
        <form class="toolbar end" data-query>
          <input name="node" value="${host.name()}" list="hosts" aria-label="Node" autocomplete="off" size="14">
          <datalist id="hosts">@for(var name : host.choices())<option value="${name}"></option>@endfor</datalist>
          <button>Show</button>
        </form>
      @elseif(host.choices().size() > 1)
        <nav class="switch end" aria-label="Node">
          @for(var name : host.choices())
            <a href="/networks?node=${name}" aria-current="${name.equals(host.name()) ? "true" : null}">${name}</a>
          @endfor
        </nav>
      @endif
    `)
    @if(may)
      @template.dialog(
        id = "create",
        path = "/do/create-network",
        title = "Create a network for services",
        command = "muster network create --driver overlay {internal?--internal} {attachable?--attachable}"
          + " {subnet?--subnet $} {name}",
        button = "Create",
        content = @`
          <label>Name <input name="name" autocomplete="off" required></label>
          <label>Subnet <input name="subnet" placeholder="the next free subnet" autocomplete="off"></label>
          <label class="check">
            <input type="checkbox" name="internal" value="1"> Containers cannot reach anything outside it
          </label>
          <label class="check">
            <input type="checkbox" name="attachable" value="1"> Stand-alone containers may be attached
          </label>
        `)
    @endif
  `)
