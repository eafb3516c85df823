@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.NodeView
@import dev.muster.rpc.UserRole
@param Frame frame
@param NodeView view
!{var may = frame.may(UserRole.ADMIN);}
@template.frame(
  frame = frame,
  crumb = @`<a href="/nodes">Nodes</a> / ${view.name()}`,
  actions = @`
    @if(!view.actions().availability().equals("drain"))
      <button id="ask-drain" data-ask="drain" disabled="${!may}">Drain…</button>
    @endif
    @if(!view.actions().availability().equals("pause"))
      <button id="ask-pause" data-ask="pause" disabled="${!may}">Pause…</button>
    @endif
    @if(!view.actions().availability().equals("active"))
      <button id="ask-active" data-ask="active" disabled="${!may}">Activate…</button>
    @endif
    <button id="ask-role" data-ask="role" disabled="${!may}">
      @if(view.actions().manager())
        Demote…
      @else
        Promote…
      @endif
    </button>
    <button id="ask-remove" data-ask="remove" disabled="${!may}">Remove…</button>
    @if(!may)
      <span class="soft">needs the role admin</span>
    @endif
  `,
  content = @`
    <section class="part">
      <header>
        <h2>Tasks</h2>
        @if(!view.tasks().isEmpty())
          <p>trouble first</p>
        @endif
      </header>
      @if(view.tasks().isEmpty())
        <p class="soft">Nothing runs there.</p>
      @else
        <div class="stack">
          <table class="fold">
            <thead>
              <tr>
                <th>Service</th>
                <th>Slot</th>
                <th>State</th>
                <th class="num">Since</th>
              </tr>
            </thead>
            <tbody>
              @for(var task : view.tasks())
                <tr>
                  <th scope="row"><a href="/services/${task.service()}">${task.service()}</a></th>
                  <td data-l="Slot">${task.slot()}</td>
                  <td>@template.status(mark = task.mark(), text = task.state())</td>
                  <td class="num" data-l="Since">@template.age(age = task.age())</td>
                </tr>
              @endfor
            </tbody>
          </table>
          @if(view.more() > 0)
            <p class="soft">${view.more()} more are not shown</p>
          @endif
        </div>
      @endif
    </section>
    <section class="part">
      @template.heading(title = "Resources", note = "Tasks may use more than is reserved for them, or less.")
      <table class="fold">
        <thead>
          <tr>
            <th><span class="vh">Resource</span></th>
            <th class="num">In use</th>
            <th class="num">Reserved</th>
            <th class="num">In all</th>
          </tr>
        </thead>
        <tbody>
          @for(var resource : view.resources())
            <tr>
              <th scope="row">${resource.name()}</th>
              <td class="num use" data-l="In use">@template.usage(meter = resource.meter())</td>
              <td class="num" data-l="Reserved">${resource.reserved()}</td>
              <td class="num" data-l="In all">${resource.all()}</td>
            </tr>
          @endfor
        </tbody>
      </table>
    </section>
    <section class="part">
      @template.heading(title = "Labels", note = "Services can be kept to nodes by them.")
      <div class="stack">
        @if(!view.labels().isEmpty())
          <div class="bar-f">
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
          <form class="bar-f" data-path="/do/node-label">
            @template.fields(fields = view.actions().fields())
            <label class="vh" for="label">New label</label>
            <input id="label" name="label" placeholder="KEY=VALUE" autocomplete="off" required>
            <button>Add</button>
            @template.command(text = "", pattern = "muster node update --label-add {label} " + view.reference())
            <p class="wrong" role="alert" hidden></p>
          </form>
        @elseif(view.labels().isEmpty())
          <p class="soft">It has none.</p>
        @endif
      </div>
    </section>
    @if(!view.events().isEmpty())
      <section class="part">
        @template.heading(title = "Timeline", note = "newest first")
        <ol class="time">
          @for(var event : view.events())
            <li>
              <time datetime="${event.age().exact()}" title="${event.age().exact()}">${event.age().clock()}</time>
              <i class="m ${event.mark().css()}"></i>
              <span>${event.text()} <span class="soft">${event.more()}</span></span>
            </li>
          @endfor
        </ol>
      </section>
    @endif
    <section class="part">
      @template.heading(title = "Host")
      @template.facts(facts = view.facts())
    </section>
    @if(may)
      @template.nodeDialogs(view = view)
    @endif
  `)
