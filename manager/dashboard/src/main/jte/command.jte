@param String text
@param String pattern = null
@param String link = null
<div class="cmd">
  <code data-command="${pattern}" data-link="${link}">${text}</code>
  <button type="button" class="plain" data-copy>Copy</button>
</div>
