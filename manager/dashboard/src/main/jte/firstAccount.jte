@import java.util.Map
@template.dialog(
  id = "account",
  path = "/do/add-user",
  title = "Create your account",
  command = "muster user add --role admin {user}",
  button = "Create",
  fields = Map.of("role", "admin", "then", "sign-in"),
  content = @`
    <label>Name <input name="user" autocomplete="username" required></label>
    <label>
      Password, 12 characters or more
      <input name="password" type="password" autocomplete="new-password" minlength="12" required>
    </label>
  `)
