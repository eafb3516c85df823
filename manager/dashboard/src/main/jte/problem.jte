@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.Problem
@import dev.muster.manager.monitoring.health.Mark
@import dev.muster.rpc.UserRole
@param Frame frame
@param Problem problem
@param Problem urgent
@param String here
!{var fails = problem.mark() == Mark.BAD;}
!{var fixes = problem.fixes().stream().filter(fix -> !fix.dialog().isEmpty() || !fix.address().equals(here)).toList();}
<li class="${fails ? "tint bad" : null}">
  <i class="mark ${problem.mark().css()}" role="img" aria-label="${fails ? "Failure" : "Warning"}"></i>
  <div>
    <h3><a href="${problem.link()}">${problem.name()}</a> ${problem.text()} @template.age(age = problem.since())</h3>
    <p>${problem.reason()}</p>
    @if(!problem.task().isEmpty())
      <ol class="last-line" id="line-${problem.name()}" data-lines="/lines?tail=5&amp;task=${problem.task()}"
          aria-label="Last line of the task that failed"></ol>
    @endif
  </div>
  <div class="actions">
    @for(int i = 0; i < fixes.size(); i++)
      !{var leads = fixes.get(i).equals(problem.fixes().getFirst());}
      !{var css = !leads ? "quiet" : problem.equals(urgent) ? "fix primary" : "fix";}
      @template.fix(frame = frame, fix = fixes.get(i), css = css)
    @endfor
    @if(!problem.dismissal().isEmpty())
      <form data-path="/do/dismiss">
        <input type="hidden" name="name" value="${problem.dismissal()}">
        @template.action(frame = frame, role = UserRole.RESPONDER, text = "Dismiss", css = "quiet")
      </form>
    @endif
  </div>
  @if(!problem.effects().isEmpty())
    <ol class="problems" aria-label="Caused by ${problem.name()}">
      @for(var effect : problem.effects())
        @template.problem(frame = frame, problem = effect, urgent = urgent, here = here)
      @endfor
    </ol>
  @endif
  @if(problem.moreEffects() > 0)
    <p><a href="${problem.link()}">And ${problem.moreEffects()} more with this cause</a></p>
  @endif
</li>
