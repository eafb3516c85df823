@import java.util.List
@param String role
<fieldset class="acts">
  <legend>Role</legend>
  @for(var name : List.of("viewer", "responder", "operator", "admin"))
    <label class="tick"><input type="radio" name="role" value="${name}" checked="${role.equals(name)}"> ${name}</label>
  @endfor
</fieldset>
