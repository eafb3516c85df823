@import dev.muster.manager.dashboard.view.service.Definition.Topic
@import dev.muster.manager.dashboard.view.service.ReleasesView
@param ReleasesView view
@param boolean may
<details class="panel group" id="definition">
  <summary>
    <b>Definition</b>
    <span>Every field that is set now, as stack files name it</span>
    @template.icon(name = "down")
  </summary>
  <div class="definition">
    @for(var group : view.definition().groups())
      <div>
        <h2>${group.topic().title()}</h2>
        <dl class="diff">
          @for(var fact : group.facts())
            @if(group.topic() == Topic.ENVIRONMENT)
              <dt class="mono">${fact.name()}</dt>
              <dd data-keep id="env-${view.head().health().id()}-${fact.name()}">
                <button class="plain" data-reveal="${fact.name()}" data-service="${view.head().health().id()}"
                        title="${may ? "It is recorded who looks" : "needs the role operator"}"
                        disabled="${!may}">Show the value</button>
              </dd>
            @else
              <dt>${fact.name()}</dt>
              <dd>${fact.value()}</dd>
            @endif
          @endfor
          @if(group.topic() == Topic.PORTS && !view.definition().ports().isEmpty())
            <dt>published as</dt>
            <dd class="actions">
              @for(var port : view.definition().ports())
                @if(port.link().isEmpty())
                  <span>${port.text()}</span>
                @else
                  <a href="${port.link()}" target="_blank" rel="noopener">${port.text()}</a>
                @endif
              @endfor
            </dd>
          @endif
        </dl>
        @if(group.more() > 0)
          <p class="muted">and ${group.more()} more: <code>muster service inspect ${view.head().name()}</code></p>
        @endif
      </div>
    @endfor
  </div>
</details>
