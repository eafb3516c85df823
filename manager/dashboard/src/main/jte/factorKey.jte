@import dev.muster.manager.dashboard.view.user.FactorKey
@param FactorKey key
<input type="hidden" name="new-key" value="${key.key()}">
<div class="factor-key">
  <svg viewBox="0 0 ${key.size()} ${key.size()}" role="img" aria-label="QR code of the key">
    <path d="${key.path()}"/>
  </svg>
  <div>
    <p>Scan this with an authenticator app, or type the key into it.</p>
    @template.command(text = key.text())
  </div>
</div>
<label>Code from the app <input name="new-otp" inputmode="numeric" autocomplete="off" required></label>
