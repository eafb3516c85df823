@import dev.muster.manager.dashboard.view.node.PruneView
@import java.util.Map
@param PruneView view
@param Map<String, String> fields
@param String command
@param boolean losesData
@template.nodePruned(view = view)
@if(!view.rows().isEmpty())
  <form data-path="/do/prune-node" data-changes-contents>
    @template.fields(fields = fields)
    @if(losesData)
      @template.confirmation(label = "The data of named volumes is lost permanently. Type the node's name")
    @endif
    @template.command(text = command)
    <p class="error" role="alert" hidden></p>
    <div class="actions"><button class="primary">Remove these</button></div>
  </form>
@endif
