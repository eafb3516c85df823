@param String key
<h2>Managers are locked. Keep this key</h2>
<p>After a restart, a manager needs this key for <code>muster swarm unlock</code>. Keep it in a password manager: without it no manager that was restarted can be used again.</p>
<div class="cmd"><code>${key}</code><button type="button" class="plain" data-copy>Copy</button></div>
