@import dev.muster.manager.dashboard.view.volume.VolumeCopies
@import dev.muster.manager.service.volume.VolumeAdvice.Action
@import java.util.Map
@param VolumeCopies copies
@param String name
!{var force = copies.offers().mayRunOn() ? "{force?--force} " : "";}
!{var suffix = copies.id().substring(name.length());}
!{var fields = Map.of("volume", copies.id());}
@if(copies.offers().backup())
  @template.dialog(
    id = "backup" + suffix,
    path = "/do/backup-volume",
    title = "Back up " + name + " now?",
    command = "muster volume backup " + copies.id().replace("@", " --node "),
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
    title = "Restore " + name + (copies.members().isEmpty()
      ? ", and lose what was written since the backup?"
      : ", the volume of only one member?"),
    command = "muster volume restore " + force + "--at {at} " + copies.id(),
    button = "Replace the data",
    fields = fields,
    content = @`
      @template.warning(text = copies.members())
      <p>${copies.stops()} The replaced data stays on its node for a day.</p>
      @if(!copies.newest().isEmpty())
        <p><strong>${copies.newest()}</strong></p>
      @endif
      @template.backupChoice(copies = copies)
      @template.volumeForce(copies = copies)
      @template.volumeConfirmation(safer = copies.saferThan("restore" + suffix))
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
      <label>
        Name of the new volume
        <input name="as" value="${copies.savedName()}" placeholder="NAME" autocomplete="off" required>
      </label>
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
    title = "Use the copy on " + standby.node() + ", and lose what was written after " + standby.at().clock() + "?",
    command = "muster volume promote " + (copies.offers().needsForce() ? "--force " : force) + copies.id(),
    button = "Fail over",
    fields = copies.offers().needsForce() ? Map.of("volume", copies.id(), "force", "true") : fields,
    content = @`
      <p>
        The tasks that use ${name} start on ${standby.node()}. When ${copies.home()} is up, it stops its tasks and
        sets any data that it has aside for a day. If it is down, first make sure that its host is switched off.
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
      @if(!copies.offers().needsForce())
        @template.volumeForce(copies = copies)
      @endif
      @template.volumeConfirmation(safer = copies.saferThan("promote" + suffix))
    `)
@endif
@for(var way : copies.ways())
  @if(way.is(Action.ADOPT))
    @template.dialog(
      id = way.fix().dialog(),
      path = "/do/adopt-volume",
      title = "Use what " + way.node() + " has in " + name + (way.sameData() ? "?" : ", and lose all that it lacks?"),
      command = (way.way().command() + " " + force).strip(),
      button = way.sameData() ? "Use the data" : "Give up the other data",
      fields = Map.of("volume", name, "node", way.way().nodeId()),
      content = @`
        @if(way.sameData())
          <p>${way.node()} has this volume's data, and no copy is newer. The tasks start there.</p>
        @else
          <p>
            The tasks start on ${way.node()} with <strong>older, different or no files</strong>. A standby copy is
            kept for a day, and no backup is deleted.
          </p>
        @endif
        @template.volumeForce(copies = copies)
        @template.volumeConfirmation(safer = copies.saferThan(way.fix().dialog()))
      `)
  @elseif(way.is(Action.FORGET))
    @template.dialog(
      id = way.fix().dialog(),
      path = "/do/forget-volume",
      title = "Go on without the data of " + name + "?",
      command = way.way().command(),
      button = "Go on without the data",
      fields = fields,
      content = @`
        <p>
          The cluster forgets that the data is on ${copies.home()}, and deletes nothing there. The tasks start with an
          <strong>empty volume</strong>, unless another node has one of this name.
        </p>
        @template.volumeConfirmation(safer = copies.saferThan(way.fix().dialog()))
      `)
  @endif
@endfor
@for(var old : copies.old())
  !{var at = old.at().at();}
  @template.dialog(
    id = "old-" + at.toEpochMilli() + suffix,
    path = "/do/promote-volume",
    title = "Use the old copy on " + old.node() + ", and lose what was written after " + old.at().clock() + "?",
    command = "muster volume promote --force --at " + at + " " + copies.id(),
    button = "Replace the data",
    fields = Map.of("volume", copies.id(), "force", "true", "at", at.toString()),
    content = @`
      <p>${copies.stops()} The replaced data stays on its node for a day.</p>
      @template.confirmation(label = "Type the volume's name")
    `)
@endfor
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
