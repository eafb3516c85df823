@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.chart.ChartPanel
@import dev.muster.manager.dashboard.view.node.NodeView
@import dev.muster.rpc.UserRole
@import java.util.Optional
@param Frame frame
@param NodeView view
@param Optional<ChartPanel> charts
!{var may = frame.may(UserRole.ADMIN);}
!{var actions = view.actions();}
@template.frame(
  frame = frame,
  name = view.name(),
  actions = @`
    @template.action(
      frame = frame, role = UserRole.ADMIN,
      text = actions.label(actions.next()), dialog = actions.next(), css = "primary")
  `,
  menu = @`
    @for(var dialog : actions.others())
      !{var removes = dialog.equals("remove");}
      @if(removes || dialog.equals("role"))<hr>@endif
      @template.action(
        frame = frame, role = UserRole.ADMIN,
        text = actions.label(dialog), dialog = dialog, css = removes ? "danger" : "")
    @endfor
  `,
  content = @`
    @template.problems(frame = frame, problems = view.problems())
    <section class="section">
      <header>
        <h2>Tasks</h2>
        @if(!view.tasks().isEmpty())
          <p>problems first</p>
        @endif
      </header>
      @if(view.tasks().isEmpty())
        <p class="muted">Nothing runs there.</p>
      @else
        <div class="flush">
          @template.table(css = "responsive node-tasks", head = @`
            <th>Service</th>
            <th>Slot</th>
            <th>State</th>
            <th class="num">Since</th>
          `, rows = @`
            @for(var task : view.tasks())
              <tr>
                <th scope="row"><a href="/services/${task.service()}">${task.service()}</a></th>
                <td data-label="Slot">${task.slot()}</td>
                <td><i class="mark ${task.mark().css()}"></i><a href="/tasks/${task.id()}">${task.state()}</a></td>
                <td class="num" data-label="Since">@template.age(age = task.age())</td>
              </tr>
            @endfor
          `)
          @if(view.more() > 0)
            <footer>${view.more()} more are not shown</footer>
          @endif
        </div>
      @endif
    </section>
    <section class="section">
      @template.heading(title = "Resources", note = "Tasks may use more than is reserved for them, or less.")
      @template.table(head = @`
        <th><span class="sr-only">Resource</span></th>
        <th class="num">In use</th>
        <th class="num">Reserved</th>
        <th class="num">Total</th>
      `, rows = @`
        @for(var resource : view.resources())
          <tr>
            <th scope="row">${resource.name()}</th>
            <td class="num usage" data-label="In use">@template.usage(meter = resource.meter())</td>
            <td class="num" data-label="Reserved">${resource.reserved()}</td>
            <td class="num" data-label="Total">${resource.all()}</td>
          </tr>
        @endfor
      `)
    </section>
    @if(!view.devices().isEmpty())
      @template.nodeDevices(devices = view.devices())
    @endif
    @if(charts.isPresent())
      @template.charts(title = "Usage", panel = charts.get(), note = @`in steps of 5 minutes`)
    @endif
    @template.nodeDisk(frame = frame, view = view)
    @template.nodeSettings(frame = frame, view = view)
    <section class="section">
      @template.heading(title = "Labels", note = "Placement constraints use them to select nodes.")
      <div class="stack">
        @if(!view.labels().isEmpty())
          <div class="toolbar">
            @for(var label : view.labels())
              @if(may)
                <form class="chip mono" data-path="/do/node-unlabel">
                  @template.fields(fields = label.fields())
                  ${label.text()}
                  <button class="plain" aria-label="Remove the label ${label.text()}"
                          title="muster node update --label-rm ${label.fields().get("key")} ${view.reference()}">
                    ✕
                  </button>
                </form>
              @else
                <span class="chip mono">${label.text()}</span>
              @endif
            @endfor
          </div>
        @endif
        @if(may)
          <form class="toolbar" data-path="/do/node-label">
            @template.fields(fields = view.actions().fields())
            <label class="sr-only" for="label">New label</label>
            <input id="label" name="label" placeholder="KEY=VALUE" autocomplete="off" required>
            <button>Add</button>
            @template.command(text = "", pattern = "muster node update --label-add {label} " + view.reference())
            <p class="error" role="alert" hidden></p>
          </form>
        @elseif(view.labels().isEmpty())
          <p class="muted">It has none.</p>
        @endif
      </div>
    </section>
    @if(!view.events().isEmpty())
      <section class="section">
        @template.heading(title = "Timeline", note = "newest first")
        <ol class="timeline">
          @for(var event : view.events())
            <li>
              @template.clock(time = event.age())
              <i class="mark ${event.mark().css()}"></i>
              <span>${event.text()} <span class="muted">${event.more()}</span></span>
            </li>
          @endfor
        </ol>
      </section>
    @endif
    <section class="section">
      @template.heading(title = "Host")
      @template.facts(facts = view.facts())
    </section>
    @if(may)
      @template.nodeDialogs(view = view)
    @endif
  `)
