@import dev.muster.manager.dashboard.view.deploy.PlanView
@param PlanView plan
!{var empty = plan.previewed().isEmpty() && plan.changes().isEmpty() && plan.notes().isEmpty()
  && plan.lost().isEmpty();}
<section class="${empty ? "sr-only" : "section"}" data-mark="${plan.mark().css()}" data-summary="${plan.sentence()}">
  @template.heading(title = "Changes")
  <p class="sr-only">${plan.sentence()}</p>
  <div class="stack">
    @for(var variable : plan.lost())
      <div class="diagnosis" data-lost="${variable.name()}">
        <i class="mark warn"></i>
        <p>
          <b>${variable.name()} ${variable.certain() ? "had" : "may have had"} a value in the last deploy.</b> It
          was not kept: enter it again below.<br>
          <label class="check">
            <input type="checkbox" name="unset.${variable.name()}" value="1" checked="${variable.accepted()}"> Deploy
            without a value for ${variable.name()}
          </label>
        </p>
      </div>
    @endfor
    @if(!plan.previewed().isEmpty())
      <div class="actions"><button class="primary" name="previewed" value="${plan.previewed()}">Deploy</button></div>
    @endif
    @if(!plan.notes().isEmpty())
      <ol class="well">
        @for(var note : plan.notes())
          <li data-line="${note.line() > 0 ? Integer.toString(note.line()) : null}" data-file="${note.file()}"
              data-short="${note.what()}">
            ${note.text()}
            @if(note.text().contains("muster registry login"))
              <a href="/registries">Add a login</a>
            @elseif(note.text().matches("(?s).*secrets? not found.*"))
              <a href="/secrets">Create a secret</a>
            @endif
          </li>
        @endfor
      </ol>
    @endif
    @if(!plan.changes().isEmpty())
      @template.table(css = "responsive plan", head = @`
        <th>Object</th>
        <th class="num">Restarts</th>
        <th>What changes</th>
      `, rows = @`
        @for(var change : plan.changes())
          <tr>
            <th scope="row">
              ${change.name()} <span class="muted">${change.kind().equals("service") ? "" : change.kind()}</span>
            </th>
            <td class="num" data-label="Restarts">${change.restarts()}</td>
            @if(change.fields().isEmpty())
              <td class="wide">${change.does()}</td>
            @else
              <td class="wide">
                @if(change.created())
                  ${change.does()}
                  <dl class="diff">
                    @for(var field : change.fields())
                      <dt>${field.name()}</dt>
                      <dd><ins>${field.after()}</ins></dd>
                    @endfor
                  </dl>
                @else
                  @template.differences(fields = change.fields())
                @endif
                @for(var sentence : change.first())
                  <p>${sentence}</p>
                @endfor
              </td>
            @endif
          </tr>
        @endfor
      `)
    @endif
  </div>
</section>
