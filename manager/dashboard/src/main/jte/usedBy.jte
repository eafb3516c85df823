@import dev.muster.manager.dashboard.view.UsedBy
@param UsedBy users
@if(users.isNone())
  <i class="mark off"></i><span class="muted">not used</span>
@else
  <span>
    @for(int i = 0; i < users.services().size(); i++)
      !{var name = users.services().get(i);}
      <a href="${UsedBy.link(name)}">${name}</a>${i + 1 < users.services().size() ? "," : ""}
    @endfor
    @if(users.more() > 0)
      <span class="muted">and ${users.more()} more</span>
    @endif
  </span>
@endif
