@import dev.muster.manager.dashboard.view.NodeColumns
@param NodeColumns nodeColumns
<div class="zones" id="towers" data-names="${String.join(" ", nodeColumns.names())}">
  @for(var zone : nodeColumns.zones())
    <section class="zone">
      @if(!zone.name().isEmpty())
        <header>
          <h3>${zone.name()}</h3>
          @if(!zone.trouble().isEmpty())
            <span class="one"><i class="m bad"></i> <span>${zone.trouble()}</span></span>
          @endif
          <span class="soft">${zone.description()}</span>
        </header>
      @endif
      <div class="towers${nodeColumns.highlighted().isEmpty() ? "" : " pick"}">
        @for(var column : zone.columns())
          <a href="/nodes/${column.node()}" title="${column.title()}">
            @if(column.mark().isTrouble())
              <i class="m ${column.mark().css()}"></i>
            @endif
            @for(var dot : column.troubled())
              <i class="m ${dot.mark().css()}${dot.same() ? " same" : ""}" data-s="${dot.index()}"></i>
            @endfor
            !{var healthy = column.healthy();}
            <%-- In one line: there are thousands of them. --%>
            @for(var dot : healthy)<i class="ok${dot.same() ? " same" : ""}" data-s="${dot.index()}"></i>@endfor
          </a>
        @endfor
      </div>
    </section>
  @endfor
  @if(nodeColumns.more() > 0)
    <p class="soft"><a href="/nodes">${nodeColumns.more()} more nodes</a>, all without trouble</p>
  @endif
</div>
