@import dev.muster.manager.dashboard.view.image.TrustView
@import java.util.Map
@param TrustView view
@param boolean may
<section class="section">
  @template.heading(title = "Trust rules", note = "A matching image needs a cosign signature by one of the keys.")
  <div class="stack">
    @if(view.rules().isEmpty())
      <p class="muted">There are no rules: no image needs a signature.</p>
    @else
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
              <button class="plain" data-dialog="untrust-${rule.pattern()}">Remove…</button>
            @endif</td>
          </tr>
        @endfor
      `)
    @endif
    @for(var warning : view.warnings())
      <p><i class="mark warn"></i> ${warning}</p>
    @endfor
    @if(may)
      <div class="actions"><button data-dialog="trust">Add a rule…</button></div>
    @else
      <p class="muted">Changing them needs the role admin.</p>
    @endif
  </div>
</section>
@if(may)
  @template.dialog(
    id = "trust",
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
