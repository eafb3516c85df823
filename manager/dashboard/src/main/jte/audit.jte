@import dev.muster.manager.dashboard.view.user.AuditView
@import dev.muster.manager.dashboard.view.Frame
@param Frame frame
@param AuditView view
@template.frame(frame = frame, content = @`
  <section class="section">
    @template.heading(title = "Audit", note = "newest first")
    <div class="stack">
      <form class="toolbar" role="search" data-query>
        <input type="search" name="actor" value="${view.filters().get("actor")}" placeholder="who" aria-label="Who"
               list="people" size="10">
        <input type="search" name="address" value="${view.filters().get("address")}" placeholder="from"
               aria-label="From" size="10">
        <input type="search" name="action" value="${view.filters().get("action")}" placeholder="did" aria-label="Did"
               list="actions" size="14">
        <input type="search" name="object" value="${view.filters().get("object")}" placeholder="to" aria-label="To"
               size="14">
        <input type="search" name="since" value="${view.filters().get("since")}" placeholder="in the last 24h"
               aria-label="In the last, such as 24h" size="12">
        <button>Show</button>
        @template.suggestions(id = "people", values = view.people())
        @template.suggestions(id = "actions", values = view.actions())
      </form>
      @if(view.entries().rows().isEmpty())
        <p class="muted">Nothing matches. <a href="/audit">Show all</a></p>
      @else
        @template.auditEntries(entries = view.entries().rows())
      @endif
      @if(view.entries().number() > 1 || view.entries().hasNext())
        <p class="actions">
          @if(view.entries().number() > 1)
            <a class="btn" href="${view.link(view.entries().number() - 1)}">Later</a>
          @endif
          <span class="muted">page ${view.entries().number()}, ${view.entries().found()} entries</span>
          @if(view.entries().hasNext())
            <a class="btn" href="${view.link(view.entries().number() + 1)}">Earlier</a>
          @endif
        </p>
      @endif
    </div>
  </section>
`)
