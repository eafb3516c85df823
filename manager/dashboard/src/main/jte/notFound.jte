@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.NotFoundView
@param Frame frame
@param NotFoundView view
@template.frame(
  frame = frame,
  actions = @`
    <a class="btn" href="/${view.list()}">${view.list().isEmpty() ? "To the overview" : "All " + view.list()}</a>
  `,
  content = @`
    @if(!view.similar().isEmpty())
      <section class="section">
        @template.heading(title = "Similar names")
        <ol class="stack">
          @for(var name : view.similar())
            <li><a href="/${view.list()}/${name}">${name}</a></li>
          @endfor
        </ol>
      </section>
    @endif
  `)
