@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.Problem
@import dev.muster.rpc.UserRole
@import java.util.List
@param Frame frame
@param List<Problem> problems
@if(!problems.isEmpty())
  <section class="section">
    @template.heading(title = "Problems", note = "worst first")
    <ol class="problems">
      @for(var problem : problems)
        <li>
          @template.age(age = problem.since())
          <i class="mark ${problem.mark().css()}"></i>
          <div>
            <h3><a href="${problem.link()}">${problem.name()}</a> ${problem.text()}</h3>
            <p>${problem.reason()}</p>
            @if(!problem.task().isEmpty())
              <ol class="last-line" id="line-${problem.name()}" data-lines="/lines?tail=1&amp;task=${problem.task()}"
                  aria-label="Last line of the task that failed"></ol>
            @endif
            @if(!problem.dismissal().isEmpty() && frame.may(UserRole.RESPONDER))
              <form data-path="/do/dismiss">
                <input type="hidden" name="name" value="${problem.dismissal()}">
                <button class="plain">Dismiss</button>
              </form>
            @endif
          </div>
          @template.fixes(frame = frame, fixes = problem.fixes())
        </li>
      @endfor
    </ol>
  </section>
@endif
