@param String role
<fieldset class="acts"><legend>Role</legend>
  <label class="tick"><input type="radio" name="role" value="viewer" checked="${role.equals("viewer")}"> viewer</label>
  <label class="tick"><input type="radio" name="role" value="responder" checked="${role.equals("responder")}"> responder</label>
  <label class="tick"><input type="radio" name="role" value="operator" checked="${role.equals("operator")}"> operator</label>
  <label class="tick"><input type="radio" name="role" value="admin" checked="${role.equals("admin")}"> admin</label>
</fieldset>
