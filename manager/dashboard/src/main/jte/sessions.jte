@import dev.muster.manager.dashboard.view.user.SessionList
@import dev.muster.manager.security.login.SessionLists
@param SessionList list
@param String path
@param boolean named = false
<section class="section" id="sign-ins">
  @template.heading(title = "Sign-ins", note = "ending one also closes its shells and logs")
  <div class="stack">
    @if(list.rows().isEmpty())
      <p class="muted">None is listed.</p>
    @else
      @template.table(head = @`
        <th>${named ? "Who" : "Browser"}</th>
        <th>How</th>
        <th>From</th>
        <th class="num">Since</th>
        <th><span class="sr-only">Action</span></th>
      `, rows = @`
        @for(var row : list.rows())
          <tr>
            <th scope="row">${named ? row.who() : row.browser()}</th>
            <td>${row.how()}</td>
            <td data-label="From">${row.address()}@if(named), ${row.browser()}@endif</td>
            <td class="num" data-label="Since">${row.began().minute()}</td>
            <td class="num">
              @if(row.current())
                <b>this one</b>
              @else
                !{var form = "end-" + row.who() + "-" + row.fields().get("began");}
                <button class="plain" form="${form}">End</button>
                <form id="${form}" data-path="${path}" hidden>
                  @template.fields(fields = row.fields())
                </form>
              @endif
            </td>
          </tr>
        @endfor
      `)
      @if(list.more() > 0)
        <p>${list.more()} more are not shown. The filter on the Users page finds them.</p>
      @endif
    @endif
    <p class="muted">
      A sign-in that was not used for ${SessionLists.IDLE.toHours()} hours has ended, but may still be listed.
      Not listed are sign-ins at a proxy, those made while the managers had no majority ,
      and those before the last ${SessionLists.MAX_PER_ACCOUNT} of an account or the last
      ${SessionLists.MAX_WITHOUT_ACCOUNT} without one. Except at a proxy, <code>muster user logout NAME</code> ends
      these too.
    </p>
  </div>
</section>
