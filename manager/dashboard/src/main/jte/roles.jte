@import java.util.List
@param String role
<fieldset class="actions">
  <legend>Role</legend>
  @for(var name : List.of("viewer", "responder", "deployer", "operator", "admin"))
    <label class="check"><input type="radio" name="role" value="${name}" checked="${role.equals(name)}"> ${name}</label>
  @endfor
</fieldset>
