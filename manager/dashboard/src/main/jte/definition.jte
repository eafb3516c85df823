@import dev.muster.manager.dashboard.view.ServiceView
@param ServiceView view
@param boolean may
<section class="section">
  <header>
    <h2>Definition</h2>
    @if(!view.stack().isEmpty())
      <p>from the file of <a href="/stacks/${view.stack()}">${view.stack()}</a></p>
    @endif
  </header>
  <dl class="diff">
    @for(var fact : view.definition().facts())
      <dt>${fact.name()}</dt>
      <dd>${fact.value()}</dd>
    @endfor
    @if(!view.definition().ports().isEmpty())
      <dt>ports</dt>
      <dd>
        @for(var port : view.definition().ports())
          @if(port.link().isEmpty())
            ${port.text()}
          @else
            <a href="${port.link()}" target="_blank" rel="noopener">${port.text()}</a>
          @endif
        @endfor
      </dd>
    @endif
    @for(var variable : view.definition().variables())
      <dt class="mono">${variable}</dt>
      <dd data-keep id="env-${view.health().id()}-${variable}">
        <button class="plain" data-reveal="${variable}" data-service="${view.health().id()}" disabled="${!may}"
                title="${may ? "It is recorded who looks" : "needs the role operator"}">Show the value</button>
      </dd>
    @endfor
  </dl>
</section>
