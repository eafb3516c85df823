@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.volume.VolumeView
@import dev.muster.rpc.UserRole
@param Frame frame
@param VolumeView view
!{var may = frame.may(UserRole.OPERATOR);}
@template.frame(
  frame = frame,
  name = view.name(),
  content = @`
    @template.problems(frame = frame, problems = view.problems())
    <section class="section">
      <header>
        <h2>Data</h2>
        <p>
          @if(may)
            It stays until somebody removes it.
          @else
            Removing needs the role operator.
          @endif
        </p>
      </header>
      @if(view.locations().isEmpty())
        <p class="muted">There is nothing in it yet.</p>
      @else
        <div class="stack">
          @template.table(head = @`
            <th>Node</th>
            <th>State</th>
            <th><span class="sr-only">Action</span></th>
          `, rows = @`
            @for(var location : view.locations())
              <tr>
                <th scope="row">
                  @if(location.node().isRemoved())
                    ${location.node().name()}
                  @else
                    <a href="/nodes/${location.node().id()}">${location.node().name()}</a>
                  @endif
                  @if(location.unused())
                    <span class="muted">other data of this name, not in use</span>
                  @endif
                </th>
                <td>@template.status(mark = location.node().mark(), text = location.node().status())</td>
                <td class="num">@if(may && !location.node().isRemoved())
                  <form data-path="/do/volume-size">
                    @template.fields(fields = location.fields())
                    <button class="plain">Size</button><%--
                  --%></form><form data-path="/do/check-volume">
                    @template.fields(fields = location.fields())
                    <button class="plain">Remove…</button>
                  </form>
                @endif</td>
              </tr>
            @endfor
          `)
          @if(view.more() > 0)
            <p class="muted">and ${view.more()} more nodes</p>
          @endif
        </div>
      @endif
    </section>
    @for(int i = 0; i < view.copies().size(); i++)
      !{var suffix = i == 0 ? "" : "-" + i;}
      @template.volumeCopies(copies = view.copies().get(i), name = view.name(), suffix = suffix, may = may)
    @endfor
    <section class="section">
      @template.heading(title = "Used by")
      <div>@template.usedBy(users = view.users())</div>
    </section>
  `)
