@import dev.muster.manager.dashboard.view.Problem
@import java.util.List
@param List<Problem> problems
@if(!problems.isEmpty())
  <section class="section">
    @template.heading(title = "Problems")
    <ol class="problems">
      @for(var problem : problems)
        <li>
          @template.age(age = problem.since())
          <i class="mark ${problem.mark().css()}"></i>
          <div>
            <h3><a href="${problem.link()}">${problem.name()}</a> ${problem.text()}</h3>
            <p>${problem.reason()}</p>
          </div>
        </li>
      @endfor
    </ol>
  </section>
@endif
