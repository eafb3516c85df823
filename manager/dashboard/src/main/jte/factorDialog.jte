@import dev.muster.manager.dashboard.view.user.FactorKey
@import java.util.Map
@param FactorKey key
@param Map<String, String> fields
@param boolean replace
@template.dialog(
  id = "factor",
  path = "/do/own-second-factor",
  title = replace ? "Replace your second factor" : "Set up a second factor",
  command = "",
  button = replace ? "Replace" : "Set up",
  fields = fields,
  content = @`
    @template.factorKey(key = key)
    <label>Current password <input name="present" type="password" autocomplete="current-password" required></label>
    @if(replace)
      <label>
        Code of the old second factor, or a recovery code
        <input name="otp" autocomplete="one-time-code" autocapitalize="none" spellcheck="false" required>
      </label>
    @endif
    <p class="muted">This browser stays signed in. Your other sign-ins end.</p>
  `)
