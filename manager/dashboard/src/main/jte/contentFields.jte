@param String text
<label>
  Content <textarea class="well" name="data" rows="8" spellcheck="false" autocomplete="off">${text}</textarea>
</label>
<label>or a file <input type="file" name="file"></label>
