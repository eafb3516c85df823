@import dev.muster.manager.dashboard.view.settings.Status
@import dev.muster.manager.monitoring.health.Mark
@import gg.jte.Content
@param String id
@param String title
@param Status status
@param Content content
<details class="panel group" id="${id}">
  <summary>
    <b>${title}</b>
    <i class="mark ${status.mark() == Mark.NEUTRAL ? "" : status.mark().css()}"></i>
    <span>${status.text()}</span>
    @template.icon(name = "down")
  </summary>
  ${content}
</details>
