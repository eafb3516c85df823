@import java.util.List
@param String role
<fieldset class="actions">
  <legend>Role</legend>
  @for(var name : List.of("viewer", "responder", "deployer", "operator", "admin"))
    <label class="check"><input type="radio" name="role" value="${name}" checked="${role.equals(name)}"> ${name}</label>
  @endfor
</fieldset>
<p>
  A viewer reads. A responder also scales, restarts and rolls back. A deployer also changes images. An operator changes
  all services, <b>and so can become root on the nodes</b>. An admin also manages nodes and users.
</p>
