<section class="part">
  <header><h2>Deploy a stack</h2></header>
  <div class="steps"><div>
    <p>A Compose file is enough. <span class="soft">Or <a href="/deploy">write one here</a>.</span></p>
    <div class="cmd"><code>muster stack deploy -c compose.yml shop</code><button type="button" class="plain" data-copy>Copy</button></div>
  </div></div>
</section>
<section class="part">
  <header><h2>Add a node</h2></header>
  <div class="steps"><div>
    <p>This prints the command for the new host. <span class="soft">For a manager, ask for the manager's token.</span></p>
    <div class="cmd"><code>muster swarm join-token worker</code><button type="button" class="plain" data-copy>Copy</button></div>
  </div></div>
</section>
