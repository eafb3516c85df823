@import dev.muster.manager.dashboard.view.stack.DataAtRisk
@param DataAtRisk.Loss loss
@param String settings
@param String link
@template.result(mark = loss.mark(), text = loss.amount())
<small>
  ${loss.copy()}
  @if(!settings.isEmpty())
    <a href="${settings}">${loss.planned() ? "Settings" : link}</a>
  @endif
</small>
