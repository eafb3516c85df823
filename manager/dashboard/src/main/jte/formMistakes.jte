@import java.util.Map
@param Map<String, String> texts
@for(var mistake : texts.entrySet())
  <p class="mistake" data-field="${mistake.getKey()}">${mistake.getValue()}</p>
@endfor
