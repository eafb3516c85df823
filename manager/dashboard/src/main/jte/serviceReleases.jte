@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.service.ReleasesView
@import dev.muster.manager.monitoring.health.Mark
@import dev.muster.rpc.UserRole
@param Frame frame
@param ReleasesView view
@template.serviceHead(frame = frame, head = view.head(), tab = "Releases", content = @`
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
`)
