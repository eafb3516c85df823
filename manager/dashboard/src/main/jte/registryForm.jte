@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.image.RegistriesView
@import dev.muster.rpc.UserRole
@param Frame frame
@param RegistriesView view
!{var old = view.replaced();}
!{var user = old.filter(row -> row.helper().isEmpty()).map(row -> row.user()).orElse("");}
!{var command = "muster registry login {registry} {username?--username $} {helper?--helper $} {no-check?--no-check}";}
<section class="section">
  @template.heading(
    title = old.isPresent() ? "Replace the login" : "Add a login",
    note = "All services pull with it. No task restarts.")
  @if(frame.may(UserRole.OPERATOR))
    <form id="${view.formKey()}" class="fields logins" data-path="/do/set-registry-login" data-keep="${view.formKey()}">
      <input type="hidden" name="serial" value="${old.map(row -> row.serial()).orElse(0L)}">
      <label class="field double">
        <span>Registry</span>
        <input name="registry" value="${view.asked()}" placeholder="registry.example.com" autocomplete="off"
               readonly="${old.isPresent()}" required>
      </label>
      <label class="field"><span>User</span><input name="username" value="${user}" autocomplete="off"></label>
      <label class="field">
        <span>Password or token</span>
        <input name="password" type="password" placeholder="${user.isEmpty() ? "" : "Stored"}"
               autocomplete="new-password">
      </label>
      @if(frame.may(UserRole.ADMIN))
        <label class="field double">
          <span>Or a credential helper on the managers</span>
          <input name="helper" value="${old.map(row -> row.helper()).orElse("")}" placeholder="such as ecr-login"
                 autocomplete="off">
        </label>
      @endif
      <label class="check"><input type="checkbox" name="no-check" value="1"> Store it without a check</label>
      @template.command(text = command, pattern = command)
      <p class="error mistake" role="alert" hidden></p>
      <div class="actions">
        <button class="primary">${old.isPresent() ? "Replace" : "Add"} the login</button>
        @if(!view.logins().isEmpty())
          <a class="btn" href="/registries">Close</a>
        @endif
      </div>
    </form>
  @else
    <p class="muted">This needs the role operator.</p>
  @endif
</section>
