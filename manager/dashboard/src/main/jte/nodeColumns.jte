@import dev.muster.manager.dashboard.view.cluster.NodeColumns
@param NodeColumns nodeColumns
<div class="zones" id="node-columns" data-names="${String.join(" ", nodeColumns.names())}">
  @for(var zone : nodeColumns.zones())
    <section class="zone">
      @if(!zone.name().isEmpty())
        <header>
          <h3>${zone.name()}</h3>
          @if(!zone.trouble().isEmpty())
            <span class="nowrap"><i class="mark bad"></i> <span>${zone.trouble()}</span></span>
          @endif
          <span class="muted">${zone.description()}</span>
        </header>
      @endif
      <div class="node-columns${nodeColumns.highlighted().isEmpty() ? "" : " dimmed"}">
        @for(var column : zone.columns())
          <a href="/nodes/${column.node()}" title="${column.title()}">
            @if(column.mark().isTrouble())
              <i class="mark ${column.mark().css()}"></i>
            @endif
            @for(var dot : column.troubled())
              <i class="mark ${dot.mark().css()}${dot.same() ? " highlighted" : ""}" data-s="${dot.index()}"></i>
            @endfor
            !{var healthy = column.healthy();}
            <%-- In one line: there are thousands of them. --%>
            @for(var dot : healthy)<i class="ok${dot.same() ? " highlighted" : ""}" data-s="${dot.index()}"></i>@endfor
          </a>
        @endfor
      </div>
    </section>
  @endfor
  @if(nodeColumns.more() > 0)
    <p class="muted"><a href="/nodes">${nodeColumns.more()} more nodes</a>, all without trouble</p>
  @endif
</div>
