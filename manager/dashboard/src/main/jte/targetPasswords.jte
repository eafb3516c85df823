@param String address
@param String volumes
@param String state
<h2>Keep these two passwords outside the cluster</h2>
<div class="stack settings-plan" data-once>
  <p>Backups go to ${address}.</p>
  @template.command(text = "Volumes password: " + volumes + "\nState password:   " + state)
  @template.warning(text = "They are not shown again, and no backup can be read without them.")
</div>
<div class="actions"><button type="button" class="primary" data-close>I have saved both</button></div>
