@import dev.muster.manager.dashboard.view.user.AccountView
@param AccountView view
!{boolean on = view.recoveryCodes().isPresent();}
<section class="section">
  @template.heading(title = "Second factor")
  <div class="actions">
    <p>
      @if(on)
        It is on. Recovery codes left: ${view.recoveryCodes().get()}. Replace it to get new ones, or to change the app.
      @else
        It is off. With it, signing in also needs a code from an authenticator app.
      @endif
    </p>
    <form data-dialog-from="/do/offer-second-factor">
      @template.fields(fields = view.fields())
      @if(on)
        <input type="hidden" name="replace" value="1">
      @endif
      <button>${on ? "Replace…" : "Set up…"}</button>
    </form>
    @if(on && !view.factorRequired())
      <button data-dialog="turn-off">Turn off…</button>
    @endif
  </div>
</section>
@if(on && !view.factorRequired())
  @template.dialog(
    id = "turn-off",
    path = "/do/turn-off-second-factor",
    title = "Turn off your second factor?",
    command = "",
    button = "Turn off",
    content = @`
      <label>Current password <input name="present" type="password" autocomplete="current-password" required></label>
      @template.factorCode(label = "Code")
    `)
@endif
