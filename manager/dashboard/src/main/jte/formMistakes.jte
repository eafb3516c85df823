@import java.util.Map
@param Map<String, String> texts
@for(var mistake : texts.entrySet())
  <p class="mistake" data-field="${mistake.getKey()}">@template.message(text = mistake.getValue())</p>
@endfor
