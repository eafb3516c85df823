@import gg.jte.Content
@param String node
@param String title = "Networks of this host"
@param Content choice = null
<%-- Only the node knows them, so the browser asks it, for as long as somebody looks. --%>
<section class="section" id="networks">
  <header>
    <h2>${title}</h2>
    <p>Bridge and macvlan networks, such as those of Compose. Other hosts do not have them.</p>
    ${choice}
  </header>
  @if(node.isEmpty())
    <p class="muted">No node has this name.</p>
  @else
    <div class="stack" id="host-networks" data-keep="${node}" data-task-part="/contents/${node}/networks" data-repeat>
      <p class="muted">Asking the node…</p>
    </div>
  @endif
</section>
