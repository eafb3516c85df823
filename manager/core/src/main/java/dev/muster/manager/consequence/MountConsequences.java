package dev.muster.manager.consequence;

import dev.muster.api.Consequence;
import dev.muster.api.Kind;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.Timestamps;
import dev.muster.api.UpdateStatus;
import dev.muster.api.image.ImageReference;
import dev.muster.api.label.VolumeLabels;
import dev.muster.api.service.Replicas;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.revision.SpecChange;
import dev.muster.manager.service.volume.DeletedVolumes;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.service.volume.SlotVolumes;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.manager.state.query.StackDeploys;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which services find other data than before, or none. Pure. */
final class MountConsequences {
    private final ClusterState before;
    private final ClusterState after;
    private final List<ServiceChange> changes;
    private final List<ServiceChange> created;

    /** What the created services mount. */
    private final Set<String> takenOver;

    MountConsequences(ClusterState before, ClusterState after, List<ServiceChange> changes) {
        this.before = before;
        this.after = after;
        this.changes = changes;
        this.created = changes.stream().filter(ServiceChange::creates).toList();
        this.takenOver = created.stream()
                .flatMap(change -> Mounted.by(change.after()).stream())
                .map(Mounted::name)
                .collect(Collectors.toSet());
    }

    List<Consequence> list() {
        var found = new ArrayList<Consequence>();
        for (var change : changes) {
            // Fewer replicas leave their volumes, but no task finds other data.
            var now = Mounted.by(change.after(), Mounted.slots(change.before()));
            for (var old : Mounted.by(change.before())) {
                (change.removes() ? removed(change, old) : updated(change, old, now)).ifPresent(found::add);
            }
            scaledAway(change, now).forEach(found::add);
            renamedInTwoChanges(change).forEach(found::add);
            if (!change.removes() && !change.after().hasStopped()) {
                empty(change).forEach(found::add);
            }
        }
        return found;
    }

    private Optional<Consequence> updated(ServiceChange change, Mounted old, List<Mounted> all) {
        var now = all.stream().filter(old::isReplacedBy).findFirst();
        if (now.isPresent() && old.isRedefinedBy(now.get()) && !undoesFailedUpdate(change, now.get())) {
            return Optional.of(
                    change.loss(
                            Consequence.Type.LESS_PROTECTED,
                            old.name(),
                            change.name() + " gets other options for " + old.name()
                                    + ", so it cannot start on a node that has the volume with the earlier ones. Give it a new name"));
        }
        if (now.isPresent() && now.get().data().equals(old.data())) {
            if (!HomeVolumes.staysWhereItIs(old.mount()) || !mayStartEmpty(now.get())) {
                return Optional.empty();
            }
            var text = change.name() + " may start on another node, where " + old.name() + " is empty";
            return Optional.of(change.loss(Consequence.Type.LESS_PROTECTED, old.name(), text));
        }
        if (old.mount().getReadOnly()) {
            var text = change.name() + " no longer reads " + old.data() + " at "
                    + old.mount().getTarget();
            return old.isVolume()
                    ? Optional.of(change.note(Consequence.Type.VOLUME_UNMOUNTED, old.name(), text))
                    : Optional.empty();
        }
        boolean matters = old.isVolume() || old.holdsData() || now.isPresent();
        return matters ? Optional.of(otherData(change, old, now)) : Optional.empty();
    }

    private static boolean undoesFailedUpdate(ServiceChange change, Mounted now) {
        var state = change.before().getUpdateStatus().getState();
        return (state == UpdateStatus.State.UPDATING || state == UpdateStatus.State.PAUSED)
                && change.before()
                        .getPreviousSpec()
                        .getTask()
                        .getContainer()
                        .getMountsList()
                        .contains(now.mount());
    }

    private static boolean mayStartEmpty(Mounted mounted) {
        return VolumeLabels.MAY_START_EMPTY
                .of(mounted.mount().getVolume().getLabelsMap())
                .orElse(false);
    }

    private Consequence otherData(ServiceChange change, Mounted old, Optional<Mounted> now) {
        var start = now.map(other ->
                        (other.isVolume() ? "on another volume (" : "on another directory (") + other.data() + ")")
                .orElse("without a volume");
        var text = change.name() + " starts " + start + " at " + old.mount().getTarget()
                + ", and no longer sees the data in " + old.data()
                + now.flatMap(other -> lostHome(other.name())).orElse("");
        return otherData(change, old, text);
    }

    private static Consequence otherData(ServiceChange change, Mounted old, String text) {
        return change.loss(Consequence.Type.OTHER_DATA, old.name(), text).toBuilder()
                .setMount(old.place())
                .setUnmanaged(old.isUnmanaged())
                .build();
    }

    private Stream<Consequence> scaledAway(ServiceChange change, List<Mounted> now) {
        return now.stream()
                .filter(mounted -> mounted.isVolume()
                        && mounted.mount().getSource().contains(".Task.Slot")
                        && Replicas.isReplicated(change.after().getSpec())
                        && mounted.slot() > Replicas.of(change.after().getSpec())
                        && !change.creates()
                        && mounted.slot() <= Replicas.of(change.before().getSpec()))
                .flatMap(mounted -> unused(change, mounted).stream());
    }

    /** Empty for the volume of a replica that has never had a node. */
    private Optional<Consequence> unused(ServiceChange change, Mounted old) {
        if (old.mount().getSource().contains(".Task.Slot")
                && !UnseenLosses.hasData(before, old.name())
                && before.tasksByService(change.id()).stream()
                        .noneMatch(task -> task.getSlot() == old.slot()
                                && !task.getNodeId().isEmpty())) {
            return Optional.empty();
        }
        var text = old.name() + " keeps its data, but is no longer used by " + change.name();
        return Optional.of(change.note(Consequence.Type.VOLUME_UNMOUNTED, old.name(), text));
    }

    /** Docker's client creates and removes in separate calls, in either order. */
    private Stream<Consequence> renamedInTwoChanges(ServiceChange change) {
        if (change.creates() && !takenOver.isEmpty()) {
            return before.services().values().stream()
                    .filter(Service::getPendingDelete)
                    .flatMap(old -> leftBehind(old, change.after()));
        }
        if (!change.removes() || Mounted.by(change.before()).isEmpty()) {
            return Stream.empty();
        }
        var since = Timestamps.instant(change.before().getMeta().getCreatedAt());
        return before.services().values().stream()
                .filter(other ->
                        Timestamps.instant(other.getMeta().getCreatedAt()).isAfter(since))
                .flatMap(other -> after.service(other.getId()).stream())
                .filter(other -> !other.getPendingDelete())
                .flatMap(other -> leftBehind(change.before(), other));
    }

    /** A newer service of the same stack and image, with other data at the same place, may be the old one renamed. */
    private Stream<Consequence> leftBehind(Service old, Service next) {
        if (!StackDeploys.stackOf(old).equals(StackDeploys.stackOf(next))
                || !program(old).equals(program(next))) {
            return Stream.empty();
        }
        var mounts = Mounted.by(next);
        return Mounted.by(old).stream()
                .filter(data -> data.holdsData()
                        && mounts.stream().anyMatch(data::isReplacedBy)
                        && mounts.stream().map(Mounted::name).noneMatch(data.name()::equals)
                        && after.servicesUsing(new ObjectKey(Kind.KIND_VOLUME, data.name())).values().stream()
                                .allMatch(Service::getPendingDelete))
                .map(data -> otherData(
                        new ServiceChange(next.getId(), old, next),
                        data,
                        data.data() + " is left behind: " + Names.of(old) + " is removed, and " + Names.of(next)
                                + " has other data at " + data.mount().getTarget()));
    }

    private static String program(Service service) {
        return ImageReference.nameOf(service.getSpec().getTask().getContainer().getImage());
    }

    private Optional<String> lostHome(String name) {
        return Optional.ofNullable(before.volumes().get(name))
                .filter(volume ->
                        VolumeRecords.hasHome(volume) && NodeEligibility.unreachable(before.node(volume.getHome())))
                .map(volume -> "; its new tasks cannot start, since " + volume.getHomeName() + ", the node of " + name
                        + ", is down or removed");
    }

    /** A new service of the same stack, with other data at the same place, counts as this one under a new name. */
    private Optional<Consequence> removed(ServiceChange change, Mounted old) {
        if (!old.isVolume() || takenOver.contains(old.name())) {
            return Optional.empty();
        }
        return created.stream()
                .filter(other -> !old.mount().getReadOnly()
                        && StackDeploys.stackOf(other.after()).equals(StackDeploys.stackOf(change.before())))
                .flatMap(other -> Mounted.by(other.after()).stream()
                        .filter(old::isReplacedBy)
                        .map(now -> otherData(other, old, Optional.of(now))))
                .findFirst()
                .or(() -> unused(change, old));
    }

    private Stream<Consequence> empty(ServiceChange change) {
        Service service = change.after();
        var deleted = Mounted.by(service).stream()
                .filter(mounted -> HomeVolumes.isLocal(mounted.mount()) && Replicas.of(service.getSpec()) > 0)
                .flatMap(mounted -> Stream.ofNullable(after.volumes().get(mounted.name())))
                .flatMap(volume -> DeletedVolumes.advice(after, volume).stream()
                        .map(advice -> change.loss(
                                Consequence.Type.EMPTY_VOLUME,
                                volume.getName(),
                                change.name() + " starts on an empty volume because " + volume.getName()
                                        + " was deleted. " + advice)));
        var givenUp = SlotVolumes.givenUp(before, service.getSpec(), SpecChange.revision(service))
                .map(advice -> change.loss(
                        Consequence.Type.EMPTY_VOLUME,
                        advice.volume().getName(),
                        change.name() + " starts without the data of "
                                + advice.volume().getName() + ", which " + advice.cause()));
        return Stream.concat(deleted, givenUp);
    }
}
