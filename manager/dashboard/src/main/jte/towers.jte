@import dev.muster.manager.dashboard.view.NodeColumns
@param NodeColumns towers
<div class="zones" id="towers" data-names="${String.join(" ", towers.names())}">
  @for(var zone : towers.zones())
    <section class="zone">
      @if(!zone.name().isEmpty())
        <header>
          <h3>${zone.name()}</h3>
          @if(!zone.trouble().isEmpty())
            <span class="one"><i class="m bad"></i> <span>${zone.trouble()}</span></span>
          @endif
          <span class="soft">${zone.says()}</span>
        </header>
      @endif
      <div class="towers${towers.lit().isEmpty() ? "" : " pick"}">
        @for(var tower : zone.towers())
          <a href="/nodes/${tower.node()}" title="${tower.title()}">
            @if(tower.mark().isTrouble())
              <i class="m ${tower.mark().css()}"></i>
            @endif
            @for(var dot : tower.troubled())
              <i class="m ${dot.mark().css()}${dot.same() ? " same" : ""}" data-s="${dot.index()}"></i>
            @endfor
            <%-- In one line: there are thousands of them. --%>
            @for(var dot : tower.well())<i class="ok${dot.same() ? " same" : ""}" data-s="${dot.index()}"></i>@endfor
          </a>
        @endfor
      </div>
    </section>
  @endfor
  @if(towers.more() > 0)
    <p class="soft"><a href="/nodes">${towers.more()} more nodes</a>, all without trouble</p>
  @endif
</div>
