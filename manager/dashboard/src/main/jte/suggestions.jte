@import java.util.Collection
@param String id
@param Collection<String> values
<datalist id="${id}">
  @for(var value : values)
    <option value="${value}"></option>
  @endfor
</datalist>
