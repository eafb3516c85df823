@import dev.muster.manager.dashboard.view.PageText
@import dev.muster.manager.dashboard.view.service.ServicesView
@param ServicesView.Row row
!{var health = row.health();}
@if(health.mark().isTrouble())
  @template.status(mark = health.mark(), text = PageText.of(health.reason()))
@elseif(health.updating())
  @template.status(mark = health.mark(), text = health.status() + ": " + row.progress())
@else
  @template.status(mark = health.mark(), text = row.status())
@endif
