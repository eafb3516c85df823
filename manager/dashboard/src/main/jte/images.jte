@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.image.ImagesView
@import dev.muster.rpc.UserRole
@import java.util.Map
@param Frame frame
@param ImagesView view
!{var may = frame.may(UserRole.OPERATOR);}
@template.frame(
  frame = frame,
  content = @`
    @template.problems(frame = frame, problems = view.problems())
    @if(view.isEmpty())
      <section class="section">
        @template.heading(title = "Share an image")
        <div class="stack">
          <p>Take it from Docker, Podman or the node. Services then use it by its name.</p>
          @template.command(text = "muster image share app:1")
          <p>Or build, share and deploy the services of a Compose file that have <code>build:</code>.</p>
          @template.command(text = "muster stack deploy --build -c compose.yml shop")
        </div>
      </section>
    @else
      <section class="section">
        @template.heading(title = "Shared images", note = "A shared name takes precedence over registries.")
        <div class="stack">
          @template.filter(filter = view.images().filter(), what = "name or service")
          @template.table(css = "responsive images", head = @`
            <th>Name</th>
            <th>Image</th>
            <th class="num">Size</th>
            <th>On managers</th>
            <th>Services</th>
          `, rows = @`
            @for(var row : view.images().rows())
              @template.imageRow(row = row, may = may)
            @endfor
          `)
          @template.pager(page = view.images(), what = "images")
        </div>
      </section>
    @endif
    @if(may)
      @for(var row : view.images().rows())
        @for(var name : row.names())
          @template.dialog(
            id = "unshare-" + name.text(),
            path = "/do/unshare-image",
            title = "Unshare " + name.text() + "?",
            command = "muster image unshare " + name.text(),
            button = "Unshare",
            fields = Map.of("image", name.text(), "digest", row.digest()),
            content = @`
              <p>From now on, stacks and commands that use this name get the image from its registry.</p>
              @if(!row.users().isNone())
                <p>The image stays for <b>${row.users().text()}</b>. No task restarts.</p>
              @elseif(!row.keptFor().isNone())
                <p>The image stays for a rollback of <b>${row.keptFor().text()}</b>.</p>
              @elseif(row.names().size() == 1)
                <p>No service uses the image. It is deleted after a day.</p>
              @endif
              @template.confirmation()
            `)
        @endfor
      @endfor
    @endif
  `)
