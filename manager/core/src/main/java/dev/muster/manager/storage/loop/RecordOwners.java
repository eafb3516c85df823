package dev.muster.manager.storage.loop;

import dev.muster.api.ReportedVolume;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Volume;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.TaskTimes;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.Fences;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.service.volume.SlotVolumes;
import dev.muster.manager.service.volume.VolumeOwner;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.service.volume.VolumeState;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.Slot;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Notes in the records on which data each slot has run. One thread, one pass. */
final class RecordOwners {
    /** New records of one name are one change set. The next pass goes on. */
    private static final int MAX_OF_ONE_NAME = 200;

    private final ClusterState state;
    private final Instant now;
    private final RecordChanges records;
    private final Set<String> services = new TreeSet<>();
    private final Map<String, Integer> claims = new HashMap<>();

    RecordOwners(ClusterState state, Instant now, RecordChanges records) {
        this.state = state;
        this.now = now;
        this.records = records;
    }

    /** The given services, and those whose slots have got a volume. */
    Set<String> services(Set<String> others) {
        services.addAll(others);
        return services;
    }

    /** Whether some were left for the next pass. */
    boolean isFull() {
        return claims.values().stream().anyMatch(count -> count > MAX_OF_ONE_NAME);
    }

    void claim(Task task) {
        if (!SlotVolumes.hasStarted(task) || !HomeVolumes.hasLocal(state.revision(task)) || !isLastOfSlot(task)) {
            return;
        }
        var owned = SlotVolumes.owned(state, task);
        if (!hasGoneOn(task, owned)) {
            owned.forEach(name -> claim(task, name));
        }
        if (SlotVolumes.runs(state, task)) {
            VolumeRecords.names(state.revision(task), task.getSlot())
                    .filter(name -> !owned.contains(name))
                    .forEach(name -> release(task, name));
        }
    }

    /** Whether a restore or a promotion has taken the slot off the task's lost or failing node, and has given up its other volumes. */
    private boolean hasGoneOn(Task task, List<String> owned) {
        if (!NodeEligibility.unreachable(state.node(task.getNodeId())) && !Fences.mayNotStop(state, task)) {
            return false;
        }
        var owner = SlotVolumes.owner(state, task);
        return owned.stream()
                .flatMap(name -> owner.record(state, name).stream())
                .anyMatch(volume ->
                        VolumeRecords.hasHome(volume) && !volume.getHome().equals(task.getNodeId()));
    }

    /** A later task on the same node says the same, unless the service has changed. One that may not start yet says nothing. */
    private boolean isLastOfSlot(Task task) {
        return state.tasksBySlot(Slot.filed(task)).stream()
                .filter(other ->
                        !other.getNodeId().isEmpty() && TaskTimes.created(other).isAfter(TaskTimes.created(task)))
                .filter(other -> other.getDesiredState() != TaskState.TASK_READY)
                .allMatch(other -> other.getNodeId().equals(task.getNodeId())
                        && (other.getRevision() == task.getRevision() || !SlotVolumes.hasStarted(other)));
    }

    /** Whether the service was scaled down to one task, and has not yet chosen which. */
    private boolean hasRivals(Task task, VolumeOwner owner) {
        return owner.isSole()
                && state.slots(task.getServiceId()).size() > 1
                && HomeVolumes.hasOneTaskOnNode(
                        state.service(task.getServiceId()).orElseThrow().getSpec())
                && state.slots(task.getServiceId()).values().stream()
                        .flatMap(slot -> slot.values().stream())
                        .anyMatch(other -> TaskStates.active(other)
                                && !other.getNodeId().isEmpty()
                                && !other.getNodeId().equals(task.getNodeId()));
    }

    private Optional<Volume> here(String name, String nodeId) {
        return Stream.of(name, VolumeRecords.ownId(name, nodeId))
                .flatMap(id -> records.get(id).stream())
                .filter(volume -> volume.getHome().equals(nodeId))
                .findFirst();
    }

    private void claim(Task task, String name) {
        var nodeId = task.getNodeId();
        var owner = SlotVolumes.owner(state, task);
        var earlier = state.volumeIndex().owned(name, owner.text()).map(Volume::getId);
        if (earlier.equals(Optional.of(name))
                && here(name, nodeId).filter(VolumeRecords::isSingle).isPresent()) {
            return;
        }
        var spec = state.service(task.getServiceId()).orElseThrow().getSpec();
        boolean single = HomeVolumes.exclusive(spec, state.revision(task), task.getSlot())
                .contains(name);
        var here = here(name, nodeId);
        boolean decided = earlier.isPresent()
                || (single && here.isEmpty() && records.get(name).isPresent());
        if ((!SlotVolumes.runs(state, task) && (decided || task.getDesiredState() == TaskState.TASK_REMOVE))
                || (here.filter(VolumeRecords::isForgotten).isPresent() && !SlotVolumes.stays(state, task))
                || hasRivals(task, owner)) {
            return;
        }
        var id = single && takesName(name, owner, here)
                ? name
                : here.map(Volume::getId).orElse(VolumeRecords.ownId(name, nodeId));
        var next = here.map(volume -> volume.toBuilder().setId(id)).or(() -> created(id, name, nodeId));
        if (next.isEmpty() || (here.isPresent() && earlier.equals(Optional.of(id)))) {
            return;
        }
        var volume = next.get();
        if (claims.merge(name, 1, Integer::sum) <= MAX_OF_ONE_NAME) {
            owner.record(state, name)
                    .flatMap(other -> records.get(other.getId()))
                    .ifPresent(other -> leave(other, owner, volume));
            here.ifPresent(renamed -> records.delete(renamed.getId()));
            records.get(id)
                    .filter(left -> !left.getLeftBy().isEmpty())
                    .ifPresent(left -> records.put(left.toBuilder()
                            .setId(VolumeRecords.ownId(name, left.getHome()))
                            .build()));
            without(volume, other -> owner.supersedes(state, other));
            if (!volume.getLeftBy().isEmpty() && !isOfOtherService(VolumeOwner.parse(volume.getLeftBy()), owner)) {
                volume.clearLeftBy();
            }
            records.put(volume.addOwners(owner.text()).build());
            dropGivenUp(name, owner);
            services.add(task.getServiceId());
        }
    }

    /** The record of what a replica has given up on a removed node is needed only until it has new data. */
    private void dropGivenUp(String name, VolumeOwner owner) {
        if (owner.isNumbered()) {
            VolumeRecords.named(state, name)
                    .flatMap(volume -> records.get(volume.getId()).stream())
                    .filter(volume -> owner.hasLeft(state, volume)
                            && state.node(volume.getHome()).isEmpty())
                    .forEach(volume -> store(volume.toBuilder().clearLeftBy()));
        }
    }

    private boolean isOfOtherService(VolumeOwner other, VolumeOwner owner) {
        return !other.service().equals(owner.service())
                && state.serviceNamed(other.service()).isPresent();
    }

    /** Nothing stays behind if the same data has come to the new node. */
    private void leave(Volume earlier, VolumeOwner owner, Volume.Builder next) {
        var left = owner.leave(state, earlier.toBuilder());
        store(earlier.getVersion().getId().equals(next.getVersion().getId()) ? left.clearLeftBy() : left);
    }

    /** Whether the record of the slot's only volume can have the plain name as its id, which a move needs. */
    private boolean takesName(String name, VolumeOwner owner, Optional<Volume> here) {
        if (here.filter(volume -> !volume.getImplicit()).isPresent()) {
            return false;
        }
        var named = records.get(name);
        if (named.isEmpty()) {
            return true;
        }
        if (!named.get().getImplicit()) {
            return here.isEmpty() && !VolumeRecords.hasHome(named.get());
        }
        return named.get().getOwnersList().stream().allMatch(other -> owner.inherits(state, VolumeOwner.parse(other)));
    }

    /** Empty until the volume has files. A deleted volume's record is used again at once, since it lists the copies. */
    private Optional<Volume.Builder> created(String id, String name, String nodeId) {
        var deleted = records.get(id).filter(volume -> !volume.getImplicit());
        var content = state.volumeIndex().reported(name, nodeId).getContent();
        boolean filled = content == ReportedVolume.Content.FILLED
                || (deleted.isPresent() && content == ReportedVolume.Content.EMPTY);
        if (!filled || records.isBusy(id) || state.node(nodeId).isEmpty() || VolumeState.isUnheard(state, nodeId)) {
            return Optional.empty();
        }
        var volume = deleted.map(Volume::toBuilder)
                .orElseGet(() -> Volume.newBuilder().setId(id).setName(name).setImplicit(true));
        return Optional.of(VolumeRecords.homed(state, volume, nodeId, now));
    }

    /** For a task that may use any data: its slot no longer owns what it had, on any node. */
    private void release(Task task, String name) {
        var owner = SlotVolumes.owner(state, task);
        owner.record(state, name)
                .flatMap(earlier -> records.get(earlier.getId()))
                .ifPresent(earlier -> store(owner.leave(state, earlier.toBuilder())));
        here(name, task.getNodeId()).ifPresent(volume -> release(task, volume.toBuilder()));
    }

    /** If no other service owns the volume, its backups go on with what the node has. */
    private void release(Task task, Volume.Builder volume) {
        without(volume.clearLeftBy(), owner -> owner.service().equals(task.getServiceName()));
        if (volume.getOwnersCount() == 0
                && !records.isBusy(volume.getId())
                && VolumeState.of(state, volume.build()) instanceof VolumeState.Wrong(var _, var found)
                && found.getContent() == ReportedVolume.Content.FILLED) {
            VolumeRecords.homed(state, VolumeRecords.deleted(volume), task.getNodeId(), now);
        }
        store(volume);
    }

    private static Volume.Builder without(Volume.Builder volume, Predicate<VolumeOwner> leaving) {
        var owners = volume.getOwnersList().stream()
                .filter(owner -> !leaving.test(VolumeOwner.parse(owner)))
                .toList();
        return volume.clearOwners().addAllOwners(owners);
    }

    private void store(Volume.Builder volume) {
        if (volume.getImplicit()
                && volume.getOwnersCount() == 0
                && volume.getLeftBy().isEmpty()) {
            records.delete(volume.getId());
        } else {
            records.put(volume.build());
        }
    }
}
