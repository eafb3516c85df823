@param String label
<label>
  ${label}
  <input name="otp" autocomplete="one-time-code" autocapitalize="none" spellcheck="false" aria-describedby="otp-help"
         required>
</label>
<p id="otp-help" class="muted">The six digits from your authenticator app, or one of your recovery codes.</p>
