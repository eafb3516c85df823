@import dev.muster.manager.dashboard.view.ServiceView
@import java.util.List
@param List<ServiceView.Fact> facts
<dl class="diff">
  @for(var fact : facts)
    <dt>${fact.name()}</dt>
    <dd>${fact.value()}</dd>
  @endfor
</dl>
