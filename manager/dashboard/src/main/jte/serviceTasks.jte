@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.service.ServiceTasksView
@import dev.muster.manager.monitoring.health.Mark
@import dev.muster.rpc.UserRole
@param Frame frame
@param ServiceTasksView view
@template.serviceHead(frame = frame, head = view.head(), tab = "Tasks", content = @`
  <section class="section">
    @template.heading(title = "Tasks", note = "trouble first")
    @template.table(head = @`
      <th>Slot</th>
      <th>State</th>
      <th>Version</th>
      <th>Node</th>
      <th>Address</th>
      <th class="num">Age</th>
      <th class="num">CPU</th>
      <th class="num">Memory</th>
      <th>Earlier tasks</th>
    `, rows = @`
      @for(var slot : view.slots())
        @if(slot.now().isPresent())
          !{var current = slot.now().get();}
          <tr>
            <th scope="row" data-label="Slot"><a href="/tasks/${current.id()}">${slot.name()}</a></th>
            <td>
              @template.status(mark = current.mark(), text = current.status())
              @if(frame.may(UserRole.OPERATOR) && current.mark() == Mark.OK)
                <a class="muted" href="/shell/${current.id()}" target="_blank"
                   aria-label="Shell in slot ${slot.name()}">Shell</a>
              @endif
            </td>
            <td data-label="Version" title="${current.image()}">${current.version()}</td>
            <td data-label="Node">@if(!current.node().isEmpty())
              <a href="/nodes/${current.node()}">${current.node()}</a>
            @endif</td>
            <td class="mono" data-label="Address">${current.address()}</td>
            <td class="num" data-label="Age">@template.age(age = current.age())</td>
            <td class="num" data-label="CPU">${current.cpu()}</td>
            <td class="num" data-label="Memory">${current.memory()}</td>
            <td data-label="Earlier tasks">@if(!slot.former().isEmpty())
              <a class="${slot.isTrouble() ? null : "muted"}"
                 href="/tasks/${slot.former().getFirst().id()}">${slot.summary()}</a>
            @endif</td>
          </tr>
        @else
          <tr>
            <th scope="row" data-label="Slot">${slot.name()}</th>
            <td class="wide" colspan="7"><i class="mark off"></i><span>nothing runs there</span></td>
            <td data-label="Earlier tasks">${slot.summary()}</td>
          </tr>
        @endif
        @if(slot.isTrouble() && !slot.former().isEmpty())
          <tr class="former">
            <td></td>
            <td colspan="8" class="wide">
              <ol class="lines">
                @for(var task : slot.former())
                  <li>
                    @template.clock(time = task.end())
                    <span><a href="/tasks/${task.id()}">${task.how()}</a> <span
                        class="muted">${task.where()}</span></span>
                  </li>
                @endfor
              </ol>
            </td>
          </tr>
        @endif
      @endfor
    `)
  </section>
  @if(view.more() > 0)
    <section class="section">
      <header></header>
      <p class="muted">${view.more()} more slots are not shown</p>
    </section>
  @endif
  @if(!view.extraTasks().isEmpty())
    @template.extraTasks(tasks = view.extraTasks())
  @endif
`)
