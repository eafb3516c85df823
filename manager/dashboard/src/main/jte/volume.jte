@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.volume.VolumeView
@import dev.muster.rpc.UserRole
@param Frame frame
@param VolumeView view
!{var actions = view.actions();}
!{var only = view.onlyLocation();}
@template.frame(
  frame = frame,
  name = view.name(),
  actions = actions.isEmpty() ? null : @`
    @for(var action : view.visibleActions())
      @template.fix(frame = frame, fix = action, css = action.equals(actions.getFirst()) ? "primary" : null)
    @endfor
  `,
  menu = view.menuActions().isEmpty() && only.isEmpty() ? null : @`
    @for(var action : view.menuActions())
      @template.fix(frame = frame, fix = action)
    @endfor
    @if(only.isPresent())
      <hr>
      <form data-path="/do/check-volume">
        @template.fields(fields = only.get().fields())
        @template.action(
          frame = frame, role = UserRole.OPERATOR, text = "Remove…", css = "danger", blocked = only.get().obstacle())
      </form>
    @endif
  `,
  content = @`
    @for(var copies : view.copies())
      @if(!copies.ways().isEmpty())
        <section class="section">
          @template.heading(title = "What you can do", note = "about the data on " + copies.home() + ", safest first")
          @template.table(head = @`
            <th>Choice</th>
            <th><span class="sr-only">Action</span></th>
          `, rows = @`
            @for(var way : copies.ways())
              !{var css = way.equals(copies.ways().getFirst()) ? "fix" : "quiet";}
              <tr>
                <td class="wide">${way.text()}</td>
                <td class="num wide">@template.fix(frame = frame, fix = way.fix(), css = css)</td>
              </tr>
            @endfor
          `)
        </section>
      @endif
    @endfor
    @template.problems(frame = frame, problems = view.problems(), here = "/volumes/" + view.name())
    @template.labelNode(frame = frame, label = view.standbyLabel())
    <section class="section">
      <header>
        <h2>Data</h2>
        <p>It stays until somebody removes it.</p>
      </header>
      @if(view.locations().isEmpty())
        <p class="muted">There is nothing in it yet.</p>
      @else
        <div class="flush">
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
                <td class="num wide">@if(!location.node().isRemoved())
                  !{var blocked = location.obstacle();}
                  <form data-path="/do/volume-size">
                    @template.fields(fields = location.fields())
                    @template.action(frame = frame, role = UserRole.OPERATOR, text = "Size", blocked = blocked)
                  </form>
                  @if(only.isEmpty())
                    <form data-path="/do/check-volume">
                      @template.fields(fields = location.fields())
                      @template.action(
                        frame = frame, role = UserRole.OPERATOR, text = "Remove…", css = "quiet", blocked = blocked)
                    </form>
                  @endif
                @endif</td>
              </tr>
            @endfor
          `)
          @if(view.more() > 0)
            <footer>And ${view.more()} more nodes</footer>
          @endif
        </div>
      @endif
    </section>
    @for(var copies : view.copies())
      @template.volumeCopies(frame = frame, copies = copies, name = view.name(), hasActions = actions.isEmpty())
    @endfor
    <section class="section">
      @template.heading(title = "Used by")
      <div>@template.usedBy(users = view.users())</div>
    </section>
  `)
