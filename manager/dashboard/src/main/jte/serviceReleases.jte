@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.service.ReleasesView
@import dev.muster.rpc.UserRole
@param Frame frame
@param ReleasesView view
@template.serviceHead(frame = frame, head = view.head(), tab = "Releases", content = @`
  <div class="panel">
    @template.table(css = "releases responsive", head = @`
      <th>Revision</th>
      <th>Changes</th>
      <th>Result</th>
      <td></td>
    `, rows = @`
      @for(var revision : view.revisions())
        <tr>
          <th scope="row">
            ${revision.number()}
            @if(revision.current())<span class="tag">Current</span>@endif
            <small>
              @template.clock(time = revision.made())
              @if(!revision.by().isEmpty())by ${revision.by()}@endif
            </small>
          </th>
          <td class="wide">
            @if(revision.fields().isEmpty())
              ${revision.number() == 1 ? "Created with" : "Its changes are no longer known. It has"} ${revision.image()}
            @else
              @template.differences(fields = revision.fields())
            @endif
          </td>
          <td class="wide">
            @template.status(mark = revision.result().mark(), text = revision.result().word())
            @if(!revision.result().detail().isEmpty())<small>${revision.result().detail()}</small>@endif
          </td>
          <td class="wide num">@if(!revision.current())
            <form id="to${revision.number()}" data-dialog-from="/do/plan-rollback">
              @template.fields(fields = revision.back())
              @template.action(frame = frame, role = UserRole.RESPONDER, text = revision.action())
            </form>
          @endif</td>
        </tr>
      @endfor
    `)
  </div>
  @template.definition(view = view, may = frame.may(UserRole.OPERATOR))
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
`)
