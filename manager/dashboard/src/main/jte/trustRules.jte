@import dev.muster.manager.dashboard.view.settings.TrustView
@import java.util.Map
@param TrustView view
@param boolean may
@if(!view.rules().isEmpty())
  @template.table(css = "responsive logins", head = @`
    <th>Images</th>
    <th>Keys</th>
    <th>Services</th>
    <th><span class="sr-only">Action</span></th>
  `, rows = @`
    @for(var rule : view.rules())
      <tr>
        <th scope="row">${rule.pattern()}</th>
        <td class="mono" data-label="Keys">${rule.keys()}</td>
        <td data-label="Services">@template.usedBy(users = rule.users())</td>
        <td class="num">@if(may)
          <button class="plain" data-dialog="keys-${rule.pattern()}">Keys…</button>
          <button class="plain" data-dialog="untrust-${rule.pattern()}">Remove…</button>
        @endif</td>
      </tr>
    @endfor
  `)
@endif
<div class="part">
  @for(var warning : view.warnings())
    @template.warning(text = warning)
  @endfor
  <p class="muted">An image that matches a rule needs a cosign signature by one of its keys.</p>
  @if(may)
    <div class="actions"><button data-dialog="add-trust-rule">Add a rule…</button></div>
  @else
    <p class="muted">Changing this needs the role admin.</p>
  @endif
</div>
@if(may)
  @template.dialog(
    id = "add-trust-rule",
    path = "/do/set-trust-rule",
    title = "Require signatures",
    command = "muster registry trust {pattern} --key cosign.pub",
    button = "Require signatures",
    content = @`
      <label>Images <input name="pattern" placeholder="registry.example.com/shop/*" autocomplete="off" required></label>
      <label>
        Public keys, as in cosign.pub
        <textarea name="keys" class="mono" rows="5" spellcheck="false" required></textarea>
      </label>
      <p class="muted">
        A rule with the same pattern is replaced. Services keep running, and are checked when their image changes.
      </p>
    `)
  @for(var rule : view.rules())
    @template.dialog(
      id = "keys-" + rule.pattern(),
      path = "/do/set-trust-rule",
      title = "Keys for " + rule.pattern(),
      command = "muster registry trust {pattern} --key cosign.pub",
      button = "Save",
      fields = Map.of("pattern", rule.pattern()),
      content = @`
        <label>
          Trusted keys
          <textarea name="keys" class="mono" rows="8" spellcheck="false" required>
${rule.pem()}</textarea>
        </label>
        <p class="muted">An image that only a removed key has signed can no longer be deployed.</p>
      `)
    @template.dialog(
      id = "untrust-" + rule.pattern(),
      path = "/do/remove-trust-rule",
      title = "Remove the trust rule " + rule.pattern() + "?",
      command = "muster registry untrust '" + rule.pattern() + "'",
      button = "Remove",
      fields = Map.of("pattern", rule.pattern()),
      content = @`
        <p>These images can then run without a signature, unless a wider rule matches them.</p>
        @template.confirmation(label = "Type its pattern")
      `)
  @endfor
@endif
