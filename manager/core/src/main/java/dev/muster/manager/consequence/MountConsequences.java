package dev.muster.manager.consequence;

import dev.muster.api.Consequence;
import dev.muster.api.Service;
import dev.muster.api.UpdateStatus;
import dev.muster.api.container.SwarmMarks;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import dev.muster.api.volume.ServiceMounts;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.revision.SpecChange;
import dev.muster.manager.service.volume.DeletedVolumes;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.service.volume.SlotVolumes;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.ClusterState;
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

    /** What the created services mount. */
    private final Set<String> takenOver;

    MountConsequences(ClusterState before, ClusterState after, List<ServiceChange> changes) {
        this.before = before;
        this.after = after;
        this.changes = changes;
        this.takenOver = changes.stream()
                .filter(ServiceChange::creates)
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

            if (!change.removes() && !change.after().hasStopped()) {
                empty(change).forEach(found::add);
            }
        }
        return found;
    }

    private Optional<Consequence> updated(ServiceChange change, Mounted old, List<Mounted> all) {
        var now = all.stream().filter(old::isReplacedBy).findFirst();
        boolean sameData = now.filter(old::hasSameDataAs).isPresent();
        if (now.isPresent()
                && old.isRedefinedBy(now.get())
                && !undoesFailedUpdate(change, now.get())
                && (sameData || !Ownership.holds(before, change.before(), old))) {
            return Optional.of(
                    change.loss(
                            Consequence.Type.LESS_PROTECTED,
                            old.name(),
                            change.name() + " gets other options for " + old.name()
                                    + ", so it cannot start on a node that has the volume with the earlier ones. Give it a new name"));
        }
        if (now.isPresent()
                && now.get().data().equals(old.data())
                && (sameData || !Ownership.holds(before, change.before(), old))) {
            if (!HomeVolumes.staysWhereItIs(old.mount())
                    || !ServiceMounts.mayStartEmpty(now.get().mount())) {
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
        boolean matters = ServiceMounts.isKept(old.mount())
                ? UnseenLosses.hasData(before, old.name())
                : old.isVolume() || old.holdsData() || now.isPresent();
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

    private Consequence otherData(ServiceChange change, Mounted old, Optional<Mounted> now) {
        var start = now.map(other -> other.data().equals(old.data())
                        ? "on another driver or device"
                        : (other.isVolume() ? "on another volume (" : "on another host path (") + other.data() + ")")
                .orElse("without a volume");
        var text = change.name() + " starts " + start + " at " + old.mount().getTarget()
                + ", and no longer sees the data in " + old.data()
                + now.flatMap(other -> lostHome(other.name())).orElse("");
        var loss = change.loss(Consequence.Type.OTHER_DATA, old.name(), text).toBuilder()
                .setMount(old.place())
                .setUnmanaged(old.isUnmanaged())
                .build();
        var way = ServiceMounts.isKept(old.mount())
                        && !StackDeploys.stackOf(change.after()).isEmpty()
                ? "To keep the data, use "
                        + SwarmMarks.stackFileLines(old.name(), old.mount().getTarget())
                : "To keep the data, mount " + old.data() + " at " + old.mount().getTarget();
        return Ownership.holds(before, change.before(), old)
                        && now.filter(other -> stillRunsOn(change, other)).isEmpty()
                ? change.refused(loss, way)
                : loss;
    }

    /** Whether the change only ends an update that has not left this data yet. */
    private boolean stillRunsOn(ServiceChange change, Mounted data) {
        var running = before.tasksByService(change.id()).stream()
                .filter(TaskStates::up)
                .toList();
        return !running.isEmpty()
                && running.stream()
                        .allMatch(
                                task -> ServiceMounts.of(before.revision(task)).contains(data.mount()));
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

    private Optional<String> lostHome(String name) {
        return Optional.ofNullable(before.volumes().get(name))
                .filter(volume ->
                        VolumeRecords.hasHome(volume) && NodeEligibility.unreachable(before.node(volume.getHome())))
                .map(volume -> "; its new tasks cannot start, since " + volume.getHomeName() + ", the node of " + name
                        + ", is down or removed");
    }

    private Optional<Consequence> removed(ServiceChange change, Mounted old) {
        if (ServiceMounts.isKept(old.mount())) {
            var text =
                    "the files of " + change.name() + " in " + old.mount().getTarget() + " stay for a week, in volume "
                            + old.name() + ". A new service starts without them, unless it mounts that volume";
            return Optional.of(change.loss(Consequence.Type.VOLUME_UNMOUNTED, old.name(), text))
                    .filter(_ -> UnseenLosses.hasData(before, old.name()));
        }
        return !old.isVolume() || takenOver.contains(old.name()) ? Optional.empty() : unused(change, old);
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
        return Stream.concat(deleted, givenUp)
                .map(loss -> Mounted.by(service).stream()
                                .anyMatch(one ->
                                        one.name().equals(loss.getObject()) && ServiceMounts.mayStartEmpty(one.mount()))
                        ? loss
                        : change.refused(loss, "Bring its data back first: see `muster volume status`"));
    }
}
