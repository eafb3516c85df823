@param String name
@param String label
@param String help
@param String value = ""
<div class="field">
  <label for="recipe-${name}">${label}</label>
  <input id="recipe-${name}" name="${name}" value="${value}" aria-describedby="recipe-${name}-help" maxlength="500"
         autocomplete="off" autocapitalize="none" spellcheck="false" required>
  <small id="recipe-${name}-help" class="muted">${help}</small>
</div>
