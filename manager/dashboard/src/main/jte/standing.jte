@import dev.muster.manager.dashboard.view.Freshness
@param Freshness standing
<aside class="standing" id="standing" data-closed="${standing.closed()}" aria-label="Managers"
       hidden="${standing.sentence().isEmpty()}">
  <i class="m ${standing.mark().css()}"></i>
  <div>
    <p role="status"><b>${standing.sentence()}</b> <span>${standing.more()}</span></p>
    @if(!standing.others().isEmpty())
      <p>
        This page on other managers, each with its own sign-in:
        @for(var other : standing.others())
          <a data-other href="${other.address()}">${other.name()}</a>
        @endfor
      </p>
    @endif
  </div>
</aside>
