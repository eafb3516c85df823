@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.network.NetworksView
@import dev.muster.rpc.UserRole
@param Frame frame
@param NetworksView view
!{var may = frame.may(UserRole.OPERATOR);}
@template.frame(
  frame = frame,
  actions = @`
    <button data-dialog="create" disabled="${!may}">Create a network…</button>
    @if(!may)
      <span class="muted">needs the role operator</span>
    @endif
  `,
  content = @`
    <section class="section">
      @template.heading(title = "Networks", note = "Services in the same network can talk to each other.")
      <div class="stack">
        @template.filter(filter = view.networks().filter(), what = "name, subnet, service")
        @if(!view.networks().rows().isEmpty())
          @template.table(head = @`
            <th>Name</th>
            <th>Services</th>
            <th>Subnet</th>
            <th class="num">Addresses in use</th>
            <th>Kind</th>
            <th><span class="sr-only">Action</span></th>
          `, rows = @`
            @for(var row : view.networks().rows())
              <tr>
                <th scope="row"><a href="/networks/${row.name()}">${row.name()}</a></th>
                <td>@template.usedBy(users = row.users())</td>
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
