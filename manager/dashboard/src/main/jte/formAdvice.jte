@param String text
<p class="muted">${text}</p>
