@import dev.muster.api.GetStackKeyResponse
@param String stack
@param GetStackKeyResponse key
<h2>The public key of ${stack}</h2>
<p>
  Add it to <code>.sops.yaml</code>, next to your own key. The cluster can then decrypt this stack's secrets and env
  files that you encrypt with SOPS.
</p>
@template.command(text = key.getPublicKey())
@for(var warning : key.getWarningsList())
  @template.notice(text = @`${warning}`)
@endfor
