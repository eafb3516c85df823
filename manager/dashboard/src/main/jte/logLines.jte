@import dev.muster.manager.dashboard.view.logs.LogsView
@param LogsView view
<section class="section">
  <header>
    <h2>Lines</h2>
    @if(!view.lines().isEmpty())
      <p>one lane per task@if(!view.query().text().isEmpty()), with the lines around each match@endif</p>
    @endif
  </header>
  <div class="stack ${view.wrap() ? "" : "unwrapped"} ${view.times() ? "" : "no-times"}" id="logs"
       data-words="${view.words()}">
    <form class="toolbar" role="search" data-query>
      <input type="search" name="q" id="find" value="${view.query().text()}" placeholder="Text, or /expression/"
             aria-label="Text to find">
      <kbd>/</kbd>
      @for(var chip : view.chips())
        <span class="chip">
          <input type="hidden" name="${chip.field().name()}" value="${chip.field().value()}">
          <span><span class="muted">${chip.field().name()}</span> ${chip.field().value()}</span>
          <a href="${chip.without()}" aria-label="Remove ${chip.field().name()} ${chip.field().value()}">×</a>
        </span>
      @endfor
      <button type="button" data-dialog="add-filter">Add a filter</button>
      <label class="check">
        <input type="checkbox" name="stderr" value="1" checked="${view.query().errors()}"> stderr only
      </label>
      <label class="check"><input type="checkbox" name="wrap" value="" data-off checked="${view.wrap()}"> wrap</label>
      <label class="check">
        <input type="checkbox" name="times" value="" data-off checked="${view.times()}"> times
      </label>
      @if(!view.lines().isEmpty())
        <button type="button" class="plain" data-download>Download</button>
      @endif
    </form>
    @if(!view.problem().isEmpty())
      <p class="error" role="alert">${view.problem()}</p>
    @endif
    @if(view.query().isEmpty() && !view.services().isEmpty())
      <p>
        Services:
        @for(var name : view.services())
          <a href="/logs?service=${name}">${name}</a>
        @endfor
      </p>
    @endif
    @if(!view.lines().isEmpty())
      <ol class="log l1" id="log" data-lines="${view.lines()}" aria-label="Lines" tabindex="0"></ol>
      <p class="toolbar" id="log-state">
        <i class="mark run"></i>
        <span role="status" data-keep>Reading …</span>
        @if(view.live())
          <button type="button" data-pause>Pause <kbd>Space</kbd></button>
        @endif
      </p>
    @endif
  </div>
</section>
<dialog id="add-filter" aria-labelledby="add-filter-h">
  <h2 id="add-filter-h">Which lines do you want to read?</h2>
  <form class="form" data-query>
    @for(var chip : view.chips())
      @if(!chip.field().name().equals("since") && !chip.field().name().equals("until"))
        <input type="hidden" name="${chip.field().name()}" value="${chip.field().value()}">
      @endif
    @endfor
    <input type="hidden" name="q" value="${view.query().text()}">
    <input type="hidden" name="stderr" value="${view.query().errors() ? "1" : ""}">
    <input type="hidden" name="wrap" value="${view.wrap() ? "" : "off"}">
    <input type="hidden" name="times" value="${view.times() ? "" : "off"}">
    <label>Service <input name="service" list="log-services" autocomplete="off"></label>
    <label>Task, such as web.2 <input name="task" autocomplete="off"></label>
    <label>Only on node <input name="node" list="log-nodes" autocomplete="off"></label>
    <label>
      Since, such as 1h or 14:30 <input name="since" value="${view.query().since()}" autocomplete="off">
    </label>
    <label>Until <input name="until" value="${view.query().until()}" autocomplete="off"></label>
    @template.suggestions(id = "log-services", values = view.services())
    @template.suggestions(id = "log-nodes", values = view.nodes())
    <div class="actions">
      <button type="button" data-close>Cancel <kbd>Esc</kbd></button>
      <button class="primary">Show</button>
    </div>
  </form>
</dialog>
