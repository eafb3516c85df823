@import java.util.List
@param List<String> codes
<h2>Save your recovery codes</h2>
<div class="stack recovery-codes" data-once>
  <p>Your second factor is on. If you lose the app, each of these codes replaces it once.</p>
  @template.command(text = String.join("\n", codes))
  @template.warning(text = "They are not shown again. Keep them apart from your password.")
</div>
<div class="actions"><button type="button" class="primary" data-close>I have saved them</button></div>
