@import dev.muster.manager.dashboard.form.Effect
@import java.util.List
@param List<Effect> effects
@param String form = null
@if(!effects.isEmpty())
  <ul class="plan-changes" data-part="consequences">
    @for(var effect : effects)
      <li>
        <i class="mark ${effect.warns() ? "warn" : "ok"}"></i><span>@template.message(text = effect.text())</span>
      </li>
    @endfor
  </ul>
  @for(var name : Effect.toAccept(effects))
    <label class="check">
      <input type="checkbox" name="accept.${name}" value="1" form="${form}" data-accept required>
      <span>I accept the risk to the data in <b>${name}</b></span>
    </label>
  @endfor
@endif
