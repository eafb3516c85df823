@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.Problem
@import gg.jte.Content
@import java.util.List
@param Frame frame
@param List<Problem> problems
@param String note = ""
@param boolean primary = false
@param String here = ""
@param Content footer = null
<%-- With `primary`, the first fix is the page's filled button. Links to the page `here` are left out. --%>
@if(!problems.isEmpty())
  !{var urgent = primary ? problems.getFirst().mostUrgent() : null;}
  !{var open = problems.size() > 8 ? 6 : problems.size();}
  <section class="section" id="problems">
    @template.heading(title = "Problems", note = note)
    <div class="flush">
      <ol class="problems">
        @for(var problem : problems.subList(0, open))
          @template.problem(frame = frame, problem = problem, urgent = urgent, here = here)
        @endfor
      </ol>
      @if(open < problems.size())
        <details id="more-problems">
          <summary>Show ${problems.size() - open} more</summary>
          <ol class="problems">
            @for(var problem : problems.subList(open, problems.size()))
              @template.problem(frame = frame, problem = problem, urgent = urgent, here = here)
            @endfor
          </ol>
        </details>
      @endif
      ${footer}
    </div>
  </section>
@endif
