@import dev.muster.manager.dashboard.view.volume.VolumeCopies
@import java.util.Map
@param VolumeCopies copies
@param String name
!{var suffix = copies.id().substring(name.length());}
!{var fields = Map.of("volume", copies.id());}
@if(copies.offers().backup())
  @template.dialog(
    id = "backup" + suffix,
    path = "/do/backup-volume",
    title = "Back up " + name + " now?",
    command = "muster volume backup " + copies.id(),
    button = "Back up",
    fields = fields,
    content = @`
      @if(copies.live())
        <p>Its containers keep running. Files that they write during that time may be inconsistent in the backup.</p>
      @else
        <p>The containers that use it are frozen while it is cloned, for at most 10 s.</p>
      @endif
    `)
@endif
@if(copies.offers().restore())
  @template.dialog(
    id = "restore" + suffix,
    path = "/do/restore-volume",
    title = "Restore " + name + ", and lose what was written since the backup?",
    command = "muster volume restore --at {at} " + copies.id(),
    button = "Replace the data",
    fields = fields,
    content = @`
      <p>${copies.stops()} The replaced data stays on its node for a day.</p>
      @if(!copies.newest().isEmpty())
        <p><strong>${copies.newest()}</strong></p>
      @endif
      @template.backupChoice(copies = copies)
      @template.confirmation(label = "Type the volume's name")
    `)
  @template.dialog(
    id = "restore-as" + suffix,
    path = "/do/restore-volume",
    title = "Restore " + name + " as a new volume?",
    command = "muster volume restore --at {at} --as {as} " + copies.id(),
    button = "Restore",
    fields = fields,
    content = @`
      <p>${name} stays as it is, and its tasks keep running.</p>
      @template.backupChoice(copies = copies)
      <label>Name of the new volume <input name="as" placeholder="NAME" autocomplete="off" required></label>
    `)
@endif
@if(copies.offers().move())
  @template.dialog(
    id = "move" + suffix,
    path = "/do/move-volume",
    title = "Move " + name + " away from " + copies.home() + "?",
    command = "muster volume move " + copies.id() + " {node?$}",
    button = "Move",
    fields = fields,
    content = @`
      <p>Most of the data is copied first. ${copies.stops()} Nothing is lost.</p>
      @if(!copies.companions().isEmpty())
        <p>The other volumes of the same tasks move too: ${copies.companions()}.</p>
      @endif
      <label>
        To the node
        <input name="node" list="destinations${suffix}" placeholder="the cluster chooses" autocomplete="off">
      </label>
      @template.suggestions(id = "destinations" + suffix, values = copies.destinations())
    `)
@endif
@if(copies.offers().promote())
  !{var standby = copies.standby().get();}
  @template.dialog(
    id = "promote" + suffix,
    path = "/do/promote-volume",
    title = "Use the copy on " + standby.node() + ", and lose what was written after " + standby.at().clock() + " UTC?",
    command = "muster volume promote " + (copies.hasNewerBackup() ? "--force " : "") + copies.id(),
    button = "Fail over",
    fields = copies.hasNewerBackup() ? Map.of("volume", copies.id(), "force", "true") : fields,
    content = @`
      <p>
        The tasks that use ${name} start on ${standby.node()}. If ${copies.home()} comes back, it stops its tasks and
        sets its data aside for a day.
      </p>
      @if(!copies.newest().isEmpty())
        <p><strong>${copies.newest()}</strong></p>
      @endif
      @if(!copies.companions().isEmpty())
        <p>
          The same tasks use ${copies.companions()}. Their copies are promoted too; a volume without one may start
          empty.
        </p>
      @endif
      @template.confirmation(label = "Type the volume's name")
    `)
@endif
@if(copies.offers().forget() != VolumeCopies.Forget.NO)
  !{var rejoined = copies.offers().forget() == VolumeCopies.Forget.REJOINED;}
  @template.dialog(
    id = "forget" + suffix,
    path = "/do/forget-volume",
    title = rejoined ? "Use the data of " + name + " on " + copies.home() + "?"
      : "Go on without the data of " + name + "?",
    command = "muster volume forget " + copies.id(),
    button = rejoined ? "Use the data" : "Go on without the data",
    fields = fields,
    content = @`
      @if(rejoined)
        <p>${copies.home()} has joined again as a new node. The tasks start there, with the data on its disk.</p>
      @else
        <p>
          The cluster forgets that the data is on ${copies.home()}, and deletes nothing there. The tasks start with an
          <strong>empty volume</strong>, unless another node has one of this name.
        </p>
      @endif
      @template.confirmation(label = "Type the volume's name")
    `)
@endif
@for(var operation : copies.operations())
  @if(operation.cancellable())
    @template.dialog(
      id = "cancel-" + operation.id(),
      path = "/do/cancel-operation",
      title = "Cancel the " + operation.title() + "?",
      command = "muster volume cancel " + operation.id(),
      button = "End the operation",
      fields = Map.of("id", operation.id()),
      content = @`<p>The volume keeps the data and the node that it has now.
        Tasks that were stopped for it start again.</p>`)
  @endif
@endfor
