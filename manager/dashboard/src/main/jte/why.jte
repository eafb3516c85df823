@import dev.muster.manager.dashboard.view.service.Diagnosis
@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.rpc.UserRole
@param Frame frame
@param Diagnosis why
<section class="section">
  <header>
    <h2>Why</h2>
    <p>${why.where()}</p>
  </header>
  <div class="stack">
    <div class="diagnosis">
      <i class="mark ${why.where().isEmpty() ? "warn" : "bad"}"></i>
      <p>
        <b>${why.what()}</b>
        @if(!why.hint().isEmpty())
          <br>
          <span class="muted">${why.hint()}</span>
        @endif
      </p>
    </div>
    @if(!why.task().isEmpty())
      <ol class="well lines last" id="last-lines" data-lines="/lines?tail=10&amp;task=${why.task()}"
          aria-label="Last lines of the task that failed"></ol>
    @endif
    @template.fixes(frame = frame, fixes = why.fixes())
    @if(!why.original().isEmpty())
      <details id="original" class="original" data-keep="${Integer.toString(why.original().hashCode())}">
        <summary>Original error</summary>
        <p class="well">${why.original()}</p>
      </details>
    @endif
  </div>
</section>
@if(why.label().isPresent() && frame.may(UserRole.ADMIN))
  !{var missing = why.label().get();}
  !{var command = "muster node update --label-add " + missing.label() + " NODE";}
  <dialog id="label-node" aria-labelledby="label-node-h">
    <h2 id="label-node-h">Which node gets the label ${missing.label()}?</h2>
    <div class="stack">
      <div class="toolbar">
        @for(var node : missing.nodes())
          <form data-path="/do/node-label">
            @template.fields(fields = node.fields())
            <button>${node.name()}</button>
          </form>
        @endfor
      </div>
      @if(missing.more() || missing.nodes().isEmpty())
        <p>To label another node, open its page from <a href="/nodes" data-close>Nodes</a>.</p>
      @endif
      @template.command(text = command, pattern = command)
      <div class="actions"><button type="button" data-close autofocus>Cancel <kbd>Esc</kbd></button></div>
    </div>
  </dialog>
@endif
