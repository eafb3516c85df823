<section class="section">
  @template.heading(title = "Deploy a stack")
  <div class="steps">
    <div>
      <p>A Compose file is enough. <span class="muted">Or <a href="/deploy">write one here</a>.</span></p>
      @template.command(text = "muster stack deploy -c compose.yml shop")
    </div>
  </div>
</section>
<section class="section">
  @template.heading(title = "Add a node")
  <div class="steps">
    <div>
      <p>
        This prints the command for the new host. <span class="muted">For a manager, ask for the manager's token.</span>
      </p>
      @template.command(text = "muster swarm join-token worker")
    </div>
  </div>
</section>
