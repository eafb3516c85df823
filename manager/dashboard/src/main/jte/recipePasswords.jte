@import dev.muster.manager.dashboard.view.recipe.Recipe
@import java.util.Map
@param String stack
@param Recipe recipe
@param Map<String, String> passwords
<h2>${stack} is being deployed</h2>
<p>${recipe.access()}</p>
@for(var password : passwords.entrySet())
  <h3>Password</h3>
  <div class="stack" data-once>
    @template.command(text = password.getValue())
    <p>
      The stack's tasks have it in the file <code>/run/secrets/${password.getKey()}</code>, where an operator can read
      it again. Save it elsewhere too: removing the stack deletes the password, but not the data.
    </p>
  </div>
@endfor
<div class="actions"><a class="btn primary" href="/stacks/${stack}" data-close>Go to the stack</a></div>
