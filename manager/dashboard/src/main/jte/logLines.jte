@import dev.muster.manager.dashboard.view.logs.LogsView
@param LogsView view
<div class="logs ${view.wrap() ? "wrapped" : ""} ${view.times() ? "" : "no-times"}" id="logs"
     data-words="${view.words()}">
  <form class="toolbar" role="search" data-query>
    <input type="search" name="q" id="find" value="${view.query().text()}" placeholder="Text, or /expression/"
           aria-label="Text to find">
    @for(var chip : view.chips())
      <span class="chip">
        <input type="hidden" name="${chip.field().name()}" value="${chip.field().value()}">
        <span><span class="muted">${chip.field().name()}</span> ${chip.field().value()}</span>
        <a href="${chip.without()}" aria-label="Remove ${chip.field().name()} ${chip.field().value()}">×</a>
      </span>
    @endfor
    <button type="button" data-dialog="add-filter">Add a filter</button>
    <label class="check">
      <input type="checkbox" name="stderr" value="1" checked="${view.query().errors()}"> Only stderr
    </label>
    <label class="check"><input type="checkbox" name="wrap" value="on" checked="${view.wrap()}"> Wrap</label>
    <label class="check"><input type="checkbox" name="times" value="" data-off checked="${view.times()}"> Times</label>
  </form>
  @if(!view.problem().isEmpty())
    <p class="error" role="alert">${view.problem()}</p>
  @endif
  @if(view.query().isEmpty() && !view.services().isEmpty())
    <nav class="actions" aria-label="Services">
      @for(var name : view.services())
        <a href="/logs?service=${name}">${name}</a>
      @endfor
    </nav>
  @endif
  @if(!view.lines().isEmpty())
    <div class="panel">
      <ol class="log" id="log" data-lines="${view.lines()}" aria-label="Lines" tabindex="0"></ol>
      <footer id="log-state">
        <p role="status" data-keep><i class="mark run"></i><span>Reading…</span></p>
        @if(view.live())
          <button type="button" data-pause>Pause <kbd>Space</kbd></button>
        @endif
        <button type="button" data-download>Download</button>
      </footer>
    </div>
  @endif
</div>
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
    <input type="hidden" name="wrap" value="${view.wrap() ? "on" : ""}">
    <input type="hidden" name="times" value="${view.times() ? "" : "off"}">
    @if(!view.services().isEmpty())
      <label>Service <input name="service" list="log-services" autocomplete="off"></label>
    @endif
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
