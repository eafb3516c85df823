@param String text
<p class="muted">@template.message(text = text)</p>
