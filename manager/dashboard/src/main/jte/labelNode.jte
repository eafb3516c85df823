@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.MissingLabel
@import dev.muster.rpc.UserRole
@import java.util.Optional
@param Frame frame
@param Optional<MissingLabel> label
@if(label.isPresent() && frame.may(UserRole.ADMIN))
  !{var missing = label.get();}
  !{var command = "muster node update --label-add " + missing.label() + " NODE";}
  <dialog id="label-node" aria-labelledby="label-node-h">
    <h2 id="label-node-h">Which node gets the label ${missing.label()}?</h2>
    <div class="stack">
      <p>Only nodes that the label can make suitable are listed. A click adds it.</p>
      <div class="toolbar">
        @for(var node : missing.nodes())
          <form data-path="/do/node-label">
            @template.fields(fields = node.fields())
            <button>${node.name()}</button>
          </form>
        @endfor
      </div>
      @if(missing.more())
        <p>To label another node, open its page from <a href="/nodes" data-close>Nodes</a>.</p>
      @endif
      @template.command(text = command, pattern = command)
      <div class="actions"><button type="button" data-close autofocus>Cancel <kbd>Esc</kbd></button></div>
    </div>
  </dialog>
@endif
