@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.service.ServicesView
@import dev.muster.rpc.UserRole
@param Frame frame
@param ServicesView view
!{var may = frame.may(UserRole.RESPONDER);}
!{gg.jte.Content create = @`
  @template.action(
    frame = frame, role = UserRole.OPERATOR, text = "Create a service", href = "/create", css = "primary")
`;}
@template.frame(frame = frame, actions = create, content = @`
  <form class="toolbar" role="search" data-query data-live>
    <input type="search" id="filter" name="q" value="${view.query().text("q")}" placeholder="Name, image, reason"
           aria-label="Filter">
    <select name="state" aria-label="State">
      <option value="">in any state</option>
      @for(var state : ServicesView.STATES.entrySet())
        <option value="${state.getKey()}"
                selected="${state.getKey().equals(view.query().text("state"))}">that ${state.getValue()}</option>
      @endfor
    </select>
    <select name="stack" aria-label="Stack">
      <option value="">of any stack</option>
      @for(var stack : view.stacks())
        <option value="${stack}" selected="${stack.equals(view.query().text("stack"))}">of ${stack}</option>
      @endfor
    </select>
    <input name="node" id="f-node" value="${view.query().text("node")}" placeholder="on node" aria-label="Node"
           size="9">
    <input name="label" id="f-label" value="${view.query().text("label")}" placeholder="with label"
           aria-label="Label" size="12">
  </form>
  @template.unknownParameters(unknown = view.unknown())
  @if(!view.services().rows().isEmpty())
    <div class="panel">
      @template.table(css = "responsive services", head = @`
        <th><span class="sr-only">Selected</span></th>
        <th><a href="${view.query().with("sort", "name")}">Name</a></th>
        <th>State</th>
        <th class="num">Tasks</th>
        <th class="num">
          <a href="${view.query().with("sort", "-failures")}" title="in the last hour">Failures</a>
        </th>
        <th>Image and ports</th>
        <td></td>
      `, rows = @`
        @for(var row : view.services().rows())
          <tr id="s-${row.health().id()}" data-service="${row.fields().get("id")}:${row.fields().get("version")}">
            <td>
              <input type="checkbox" data-keep data-mark id="m-${row.health().id()}"
                     value="${row.fields().get("id")}:${row.fields().get("version")}"
                     data-name="${row.health().name()}" aria-label="Select ${row.health().name()}"
                     title="${may ? null : "Needs the role responder"}" disabled="${!may}">
            </td>
            <th scope="row">
              <a href="/services/${row.health().name()}">${row.health().name()}</a>
              @if(!row.stack().isEmpty())
                <small class="muted">stack <a href="/stacks/${row.stack()}">${row.stack()}</a></small>
              @endif
            </th>
            <td class="wide">
              @template.serviceStatus(row = row)
              @if(row.failures().count() > 0 && !row.health().mark().isTrouble())
                <small class="muted">last failure: ${row.failures().reason()}</small>
              @endif
            </td>
            <td class="num" data-label="Tasks">${row.health().running()} / ${row.health().desired()}</td>
            <td class="num" data-label="Failures" title="${row.failures().reason()}">@if(row.failures().count() > 0)
              ${row.failures().count()}
            @endif</td>
            <td class="secondary image">
              <span class="mono" title="${row.reference()}">${row.image()}</span>
              <span class="muted">${row.ports()}</span>
            </td>
            <td class="nowrap num">
              @if(row.replicas() >= 0)
                <button class="plain" data-dialog="scale-one" data-set-id="${row.fields().get("id")}"
                        data-set-version="${row.fields().get("version")}" data-set-replicas="${row.replicas()}"
                        data-set-name="${row.health().name()}"
                        title="${may ? null : "Needs the role responder"}" disabled="${!may}">
                  Scale…
                </button>
              @endif
              <a class="secondary" href="/services/${row.health().name()}/logs">Logs</a>
            </td>
          </tr>
        @endfor
      `)
    </div>
    <div class="actions selection">
      <button data-dialog="restart-marked" data-marked>Restart selected…</button>
      <button data-dialog="stop-marked" data-marked>Stop selected…</button>
      <button data-dialog="start-marked" data-marked>Start selected…</button>
      @if(frame.may(UserRole.OPERATOR))
        <button class="danger" data-dialog="remove-marked" data-marked>Remove selected…</button>
      @endif
    </div>
  @endif
  @template.pager(page = view.services(), what = "services", query = view.query())
  @if(may)
    @template.dialog(
      id = "scale-one",
      path = "/do/scale",
      title = "How many tasks should it have?",
      command = "muster service scale {name}={replicas}",
      button = "Scale",
      content = @`
        <input type="hidden" name="id">
        <input type="hidden" name="version">
        <input type="hidden" name="name">
        <p data-text="name"></p>
        @template.replicas()
      `)
    @template.dialog(
      id = "restart-marked",
      path = "/do/restart-services",
      title = "Replace all tasks of these services?",
      command = "muster service update --force NAME",
      button = "Restart",
      content = @`
        <input type="hidden" name="services">
        <p data-text="marked"></p>
        <div data-consequences="/do/plan-restart-services" aria-live="polite"></div>
      `)
    @template.dialog(
      id = "stop-marked",
      path = "/do/stop-services",
      title = "Stop these services?",
      command = "muster service stop NAME",
      button = "Stop",
      content = @`
        <input type="hidden" name="services">
        <p data-text="marked"></p>
        <div data-consequences="/do/plan-stop-services" aria-live="polite"></div>
        <p>Their tasks are removed, with their logs. Their settings, replicas and volumes stay.</p>
      `)
    @template.dialog(
      id = "start-marked",
      path = "/do/start-services",
      title = "Start these services?",
      command = "muster service start NAME",
      button = "Start",
      content = @`
        <input type="hidden" name="services">
        <p data-text="marked"></p>
        <div data-consequences="/do/plan-start-services" aria-live="polite"></div>
      `)
    @template.dialog(
      id = "remove-marked",
      path = "/do/remove-services",
      title = "Remove these services and stop their tasks?",
      command = "muster service rm NAME",
      button = "Remove",
      content = @`
        <input type="hidden" name="services">
        <p data-text="marked"></p>
        <div data-consequences="/do/plan-remove-services" aria-live="polite"></div>
        <p>Their volumes stay.</p>
        <label>Type <b data-text="count"></b> <input name="name" autocomplete="off" required></label>
      `)
  @endif
`)
