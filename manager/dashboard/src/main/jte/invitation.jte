@param String name
@param String link
<h2>Send this link to ${name}</h2>
<p>It works once, within a day. With it, ${name} chooses a password.</p>
@template.command(text = link, link = link)
