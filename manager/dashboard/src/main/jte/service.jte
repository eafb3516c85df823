@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.monitoring.health.Mark
@import dev.muster.manager.dashboard.view.service.ServiceView
@import dev.muster.rpc.UserRole
@param Frame frame
@param ServiceView view
@template.frame(
  frame = frame,
  name = view.health().name(),
  actions = @`
    @if(view.canary().isPresent())
      <button id="open-promote" class="${view.health().mark().isTrouble() ? null : "primary"}" data-dialog="promote"
              title="Needs running canaries and the role deployer"
              disabled="${!frame.may(UserRole.DEPLOYER) || !view.canary().get().ready()}">Promote…</button>
    @endif
    @if(frame.role() == UserRole.DEPLOYER)
      <button id="open-new-image" data-dialog="new-image">Change image…</button>
    @endif
    @template.serviceActions(view = view, may = frame.may(UserRole.RESPONDER), mayChange = frame.may(UserRole.OPERATOR))
  `,
  content = @`
    @template.problems(frame = frame, problems = view.problems())
    @if(view.why().isPresent())
      @template.why(frame = frame, why = view.why().get())
    @endif
    @if(view.canary().isPresent())
      @template.canary(canary = view.canary().get(), since = view.update().map(one -> one.since()).orElse(""))
    @elseif(view.update().isPresent())
      !{var update = view.update().get();}
      <section class="section">
        <header>
          <h2>${update.noun().equals("rollback") ? "Rollback" : "Update"}</h2>
          <p>${update.since()}</p>
        </header>
        <div class="stack">
          @if(update.paused())
            @template.notice(text = @`<b>${update.message()}</b>`)
          @endif
          <ol class="slots">
            @for(var slot : update.slots())
              <li><i class="mark ${slot.mark().css()}"></i>${slot.name()} <span class="muted">${slot.word()}</span></li>
            @endfor
          </ol>
          <p>${update.progress()}. <span class="muted">${update.rule()}</span></p>
        </div>
      </section>
    @endif
    @if(!view.extraTasks().isEmpty())
      @template.extraTasks(tasks = view.extraTasks())
    @endif
    @if(view.sharedImage().isPresent())
      !{var image = view.sharedImage().get();}
      <section class="section">
        @template.heading(title = "Shared image")
        <div class="stack images">
          <p><a href="${image.link()}">${image.name()}</a> ${image.text()}</p>
          @if(!image.command().isEmpty())
            @template.command(text = image.command())
          @endif
        </div>
      </section>
    @endif
    @if(!view.automation().facts().isEmpty())
      <section class="section">
        @template.heading(title = "Automation")
        @template.facts(facts = view.automation().facts())
      </section>
    @endif
    @if(!view.runs().isEmpty())
      @template.runs(runs = view.runs())
    @endif
    @if(!view.routes().routes().isEmpty())
      <section class="section">
        @template.heading(title = "Routes")
        @template.routeTable(routes = view.routes().routes(), withService = false)
      </section>
      <section class="section">
        @template.heading(title = "Traffic", note = "of all its routes in the last minute")
        @if(view.routes().traffic().isEmpty())
          <p class="muted">No requests were reported.</p>
        @else
          @template.facts(facts = view.routes().traffic())
        @endif
      </section>
    @endif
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
    @if(!view.use().charts().isEmpty())
      <section class="section">
        <header>
          <h2>Usage</h2>
          <p>of each task in the last 15 minutes@if(view.use().left() > 0), of those that use most@endif</p>
        </header>
        <div class="charts">
          @for(var chart : view.use().charts())
            @template.chart(chart = chart)
          @endfor
        </div>
      </section>
    @endif
    <section class="section">
      @template.heading(title = "Revisions")
      <table class="revisions responsive">
        <tbody>
          @for(var revision : view.revisions())
            <tr>
              <th scope="row">
                ${revision.number()}
                @if(revision.current())
                  <span class="muted">now</span>
                @endif
              </th>
              <td class="nowrap">
                @template.clock(time = revision.made())
                @if(!revision.by().isEmpty())
                  <span class="muted">by ${revision.by()}</span>
                @endif
              </td>
              <td class="wide">
                @if(revision.fields().isEmpty())
                  <span class="muted">
                    ${revision.number() == 1 ? "created" : "the revision that it replaced is not kept"}
                  </span>
                @else
                  @template.differences(fields = revision.fields())
                @endif
                @if(!revision.rejection().isEmpty())
                  <p>@template.status(mark = Mark.BAD, text = revision.rejection())</p>
                @endif
              </td>
              <td>@if(!revision.current())
                <form id="to${revision.number()}" data-dialog-from="/do/plan-rollback">
                  @template.fields(fields = revision.back())
                  <button class="plain"
                          disabled="${!frame.may(UserRole.RESPONDER)}">Roll back to ${revision.number()}…</button>
                </form>
              @endif</td>
            </tr>
          @endfor
        </tbody>
      </table>
    </section>
    @if(!view.timeline().events().isEmpty())
      <section class="section">
        @template.heading(title = "Timeline")
        <ol class="timeline">
          @for(var event : view.timeline().events())
            <li class="${event.revision() ? "revision" : null}">
              @template.clock(time = event.at())
              @if(event.revision())
                <span></span>
              @else
                <i class="mark ${event.mark().css()}"></i>
              @endif
              <span>${event.text()} <span class="muted">${event.more()}</span></span>
            </li>
          @endfor
        </ol>
      </section>
    @endif
    @template.definition(view = view, may = frame.may(UserRole.OPERATOR))
    @if(frame.may(UserRole.RESPONDER))
      @template.serviceDialogs(view = view)
    @endif
    @if(frame.role() == UserRole.DEPLOYER)
      @template.imageChange(view = view)
    @endif
  `)
