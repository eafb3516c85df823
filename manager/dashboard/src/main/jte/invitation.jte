@param String name
@param String link
<h2>Send this link to ${name}</h2>
<p>It works once, within a day. With it, ${name} chooses a password.</p>
<div class="cmd"><code data-link="${link}">${link}</code><button type="button" class="plain" data-copy>Copy</button></div>
