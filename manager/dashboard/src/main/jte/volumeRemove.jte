@import java.util.Map
@param Map<String, String> fields
@param String obstacle
@param String needed
@if(!obstacle.isEmpty())
  <h2>${fields.get("volume")} cannot be removed from ${fields.get("host")}.</h2>
  <p>${obstacle}</p>
@else
  <h2>Delete the data of ${fields.get("volume")} on ${fields.get("host")}?</h2>
  <form data-path="/do/remove-volume" data-changes-contents>
    @template.fields(fields = fields)
    <p>It is permanently deleted from the disk of this node. Other nodes keep theirs.</p>
    <p>A volume plugin, however, may delete the data for all nodes.</p>
    @if(!needed.isEmpty())
      <p><i class="mark warn"></i> The volume is still in use: ${needed}.</p>
    @endif
    @template.confirmation(label = "Type the volume's name")
    <p>Or run this on ${fields.get("host")}:</p>
    @template.command(text = "muster volume rm " + (needed.isEmpty() ? "" : "--force ") + fields.get("volume"))
    <p class="error" role="alert" hidden></p>
    <div class="actions"><button class="primary">Delete the data</button></div>
  </form>
@endif
