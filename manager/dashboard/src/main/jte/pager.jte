@import dev.muster.manager.dashboard.view.Page
@import dev.muster.manager.dashboard.view.Query
@import java.net.URLEncoder
@import java.nio.charset.StandardCharsets
@param Page<?> page
@param String what
@param Query query = null
!{var link = query == null ? "?q=" + URLEncoder.encode(page.filter(), StandardCharsets.UTF_8) : query.with("", "");}
@if(page.rows().isEmpty())
  <p class="muted">
    @if(page.filter().isEmpty())
      There are no ${what} yet.
    @else
      No ${what} match “${page.filter()}”. <a href="?">Show all</a>
    @endif
  </p>
@endif
@if(page.number() > 1 || page.hasNext())
  <p class="actions">
    @if(page.number() > 1)
      <a class="btn" href="${link}&amp;page=${page.number() - 1}">Back</a>
    @endif
    <span class="muted">page ${page.number()}, ${page.found()} ${what}</span>
    @if(page.hasNext())
      <a class="btn" href="${link}&amp;page=${page.number() + 1}">More</a>
    @endif
  </p>
@endif
