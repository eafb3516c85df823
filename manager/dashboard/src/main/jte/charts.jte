@import dev.muster.manager.dashboard.view.chart.ChartPanel
@import gg.jte.Content
@param String title
@param ChartPanel panel
@param Content note = null
<%-- charts.js draws each chart from the values of its legend, and from the marks in the footer. --%>
!{var axis = panel.axis();}
<section class="section" id="charts">
  <header>
    <h2>${title}</h2>
    @if(note != null)
      <p>${note}</p>
    @endif
    @if(!panel.ranges().isEmpty())
      <nav class="switch end" aria-label="Time range">
        @for(var range : panel.ranges())
          <a href="${range.link()}" aria-current="${range.current() ? "true" : null}">${range.text()}</a>
        @endfor
      </nav>
    @endif
  </header>
  <div class="flush">
    <div class="charts" tabindex="0" role="group" aria-label="Charts. The arrow keys move through time."
         data-range="${axis.range().toSeconds()}" data-step="${axis.step().toSeconds()}"
         data-end="${axis.end().getEpochSecond()}" data-edge="${axis.edge().getEpochSecond()}">
      @for(var chart : panel.charts())
        <figure data-suffix="${chart.unit().suffix()}" data-min-top="${chart.unit().minTop()}"
                data-word="${chart.unit().word()}">
          <figcaption>
            <h3>${chart.title()}</h3>
            <time></time>
            <p><b>${chart.figure()}</b> ${chart.caption()}</p>
          </figcaption>
          <div role="img" aria-label="${chart.title()} in ${axis.text()}. ${chart.description()}">
            <div class="plot" data-keep="${chart.title()}"></div>
          </div>
          <ul class="legend">
            @for(var line : chart.lines())
              <li class="${line.css()}" data-values="${line.values()}"
                  data-latest="${line.latest()}"><i></i>${line.name()} <b>${line.latest()}</b></li>
            @endfor
            @for(var limit : chart.limits())
              <li class="${limit.css()}" data-level="${limit.value()}"><i></i>${limit.text()}</li>
            @endfor
          </ul>
        </figure>
      @endfor
    </div>
    @if(!panel.marks().isEmpty() || !panel.note().isEmpty())
      <footer>
        @for(var mark : panel.marks())
          <span data-at="${mark.at().getEpochSecond()}" data-until="${mark.until().getEpochSecond()}"
                data-state="${mark.mark().css()}">
            <i class="mark ${mark.mark().css()}"></i><a href="${mark.link()}">${mark.label()}</a> ${mark.text()}
          </span>
        @endfor
        @if(!panel.note().isEmpty())
          <span>${panel.note()}</span>
        @endif
      </footer>
    @endif
  </div>
</section>
