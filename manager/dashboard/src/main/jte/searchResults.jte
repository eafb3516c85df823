@import dev.muster.manager.dashboard.view.search.SearchView
@param SearchView view
<ul>
  @for(var hit : view.hits())
    <li>
      <a href="${hit.address()}">
        @template.icon(name = hit.place().icon())
        <span>${hit.name()}</span>
        <small>${hit.note()}</small>
      </a>
    </li>
  @endfor
</ul>
@if(view.hits().isEmpty())
  <p class="muted">Nothing matches “${view.text()}”.</p>
@elseif(view.more() > 0)
  <p class="muted">${view.more()} more. Keep typing to narrow the search.</p>
@endif
