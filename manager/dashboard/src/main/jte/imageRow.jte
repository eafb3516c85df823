@import dev.muster.manager.dashboard.view.image.ImagesView
@param ImagesView.Row row
@param boolean may
<tr>
  <th scope="row">
    @for(var name : row.names())
      <div>${name.text()}</div>
      <p class="muted">
        shared @template.age(age = name.shared()) ago${name.by().isEmpty() ? "" : " by " + name.by()}
        @if(may)
          <button class="plain" data-dialog="unshare-${name.text()}"
                  aria-label="Unshare ${name.text()}">Unshare…</button>
        @endif
      </p>
    @else
      <div class="muted">no name</div>
      <p class="muted">shared @template.age(age = row.stored()) ago</p>
    @endfor
  </th>
  <td class="wide">
    <span class="mono" title="${row.digest()}">${row.shortDigest()}</span>
    <p class="muted">${row.platforms()}</p>
  </td>
  <td class="num" data-label="Size">${row.size()}</td>
  <td data-label="On managers">
    <span class="nowrap">@template.status(mark = row.mark(), text = row.copies())</span>
    @for(var failure : row.failures())
      <p class="muted">${failure}</p>
    @endfor
  </td>
  <td data-label="Services">
    @if(!row.users().isNone() || row.keptFor().isNone())
      @template.usedBy(users = row.users())
    @endif
    @if(!row.keptFor().isNone())
      <p class="muted">kept for a rollback of @template.usedBy(users = row.keptFor())</p>
    @endif
    @if(!row.deletion().isEmpty())
      <p class="muted">will be deleted ${row.deletion()}</p>
    @endif
  </td>
</tr>
