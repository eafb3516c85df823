@import dev.muster.manager.dashboard.view.Facts
@import java.util.List
@param List<Facts.Fact> facts
<dl class="diff">
  @for(var fact : facts)
    <dt>${fact.name()}</dt>
    <dd>${fact.value()}</dd>
  @endfor
</dl>
