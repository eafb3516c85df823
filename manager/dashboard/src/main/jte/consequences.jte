@import dev.muster.manager.dashboard.form.Effect
@import java.util.List
@param List<Effect> effects
@if(!effects.isEmpty())
  <ul class="plan-changes" data-part="consequences">
    @for(var effect : effects)
      <li>
        <i class="mark ${effect.warns() ? "warn" : "ok"}"></i><span>@template.message(text = effect.text())</span>
      </li>
    @endfor
  </ul>
@endif
