@import dev.muster.manager.dashboard.view.Freshness
@param Freshness freshness
<aside class="banner" id="banner" data-read-only="${freshness.readOnly()}" aria-label="Managers"
       hidden="${freshness.sentence().isEmpty()}">
  <i class="mark ${freshness.mark().css()}"></i>
  <div>
    <p role="status"><b>${freshness.sentence()}</b> <span>${freshness.more()}</span></p>
    @if(!freshness.others().isEmpty())
      <p>
        This page on other managers, each with its own sign-in:
        @for(var other : freshness.others())
          <a data-other href="${other.address()}">${other.name()}</a>
        @endfor
      </p>
    @endif
  </div>
</aside>
