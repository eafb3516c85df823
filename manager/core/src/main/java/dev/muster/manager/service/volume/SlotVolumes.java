package dev.muster.manager.service.volume;

import dev.muster.api.DataVersion;
import dev.muster.api.Replicas;
import dev.muster.api.ServiceRevision;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStates;
import dev.muster.api.Volume;
import dev.muster.api.VolumeOrBuilder;
import dev.muster.manager.service.placement.Constraints;
import dev.muster.manager.state.ClusterState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Which data belongs to a slot. A slot owns the local volumes on which it has run, unless any replica may use any of them. Pure. */
public final class SlotVolumes {
    private SlotVolumes() {}

    /** The names of the volumes in which the task must find the data of its slot. */
    public static List<String> owned(ClusterState state, Task task) {
        var revision = state.revision(task);
        if (!HomeVolumes.hasLocal(revision.getTask())) {
            return List.of();
        }
        var spec = state.service(task.getServiceId()).orElseThrow().getSpec();
        return Replicas.isGlobal(spec) || isNumbered(spec, revision)
                ? HomeVolumes.of(revision, task.getSlot())
                : HomeVolumes.exclusive(spec, revision, task.getSlot());
    }

    private static boolean isNumbered(ServiceSpec spec, ServiceRevision revision) {
        return Replicas.isReplicated(spec) && ReplicaIdentity.has(revision.getTask());
    }

    /** The task's slot as records name it. It outlasts the service, so a stack that is deployed anew finds its data. */
    public static String owner(ClusterState state, Task task) {
        var revision = state.revision(task);
        var spec = state.service(task.getServiceId()).orElseThrow().getSpec();
        var slot = isNumbered(spec, revision) ? Long.toUnsignedString(task.getSlot()) : "";
        return revision.getServiceName() + "." + (Replicas.isGlobal(spec) ? task.getNodeId() : slot);
    }

    /** Whether a replica may have written to its volumes. */
    public static boolean hasStarted(Task task) {
        return !task.getNodeId().isEmpty()
                && !TaskStates.extra(task)
                && TaskStates.reached(task, TaskState.TASK_STARTING)
                && task.getStatus().getState() != TaskState.TASK_REJECTED;
    }

    public static String serviceName(String owner) {
        return owner.substring(0, owner.lastIndexOf('.'));
    }

    /** Empty unless the owner is a numbered replica. */
    public static Optional<Long> number(String owner) {
        return Optional.of(owner.substring(owner.lastIndexOf('.') + 1))
                .filter(slot -> slot.matches("\\d{1,18}"))
                .map(Long::valueOf);
    }

    /** The slot goes on with other data. If it is numbered, and nobody shares the volume, the record remembers it. */
    public static Volume.Builder leave(Volume.Builder volume, String owner) {
        var others = volume.getOwnersList().stream()
                .filter(other -> !other.equals(owner))
                .toList();
        return volume.clearOwners()
                .addAllOwners(others)
                .setLeftBy(others.isEmpty() && number(owner).isPresent() ? owner : "");
    }

    /** Whether the volume still has the earlier data of a replica whose service cares about it. */
    public static boolean isLeftBehind(ClusterState state, Volume volume) {
        return !volume.getLeftBy().isEmpty()
                && mounts(state, volume.getLeftBy(), volume.getName())
                && state.node(volume.getHome()).isPresent();
    }

    /** The names of the existing services whose slots own the volume, and which still mount one of that name. */
    public static List<String> services(ClusterState state, VolumeOrBuilder volume) {
        return volume.getOwnersList().stream()
                .filter(owner -> mounts(state, owner, volume.getName()))
                .map(SlotVolumes::serviceName)
                .distinct()
                .toList();
    }

    private static boolean mounts(ClusterState state, String owner, String name) {
        return state.serviceNamed(serviceName(owner))
                .flatMap(service -> state.revision(service.getId(), service.getRevision()))
                .filter(revision ->
                        HomeVolumes.sources(revision).anyMatch(source -> source.equals(name) || source.contains("{{")))
                .isPresent();
    }

    /** By name, what the task's node must have before the task starts. */
    public static Map<String, DataVersion> expected(ClusterState state, Task task) {
        var expected = new TreeMap<String, DataVersion>();
        for (var name : owned(state, task)) {
            VolumeRecords.on(state, name, task.getNodeId())
                    .filter(volume -> LegacyVolumes.isChecked(state, volume))
                    .ifPresent(volume -> expected.put(name, volume.getVersion()));
        }
        return expected;
    }

    /** The task's volumes of which its slot now has the data on another node. */
    public static List<String> left(ClusterState state, Task task) {
        return owned(state, task).stream()
                .filter(name -> state.volumeIndex()
                        .owned(name, owner(state, task))
                        .filter(volume -> !volume.getHome().equals(task.getNodeId()))
                        .isPresent())
                .toList();
    }

    /**
     * The record that decides the place of a task which alone uses a volume in its service.
     *
     * @param lastNode where its slot was last; empty if nowhere
     */
    public static Optional<Volume> record(ClusterState state, Task task, String name, String lastNode) {
        var owned = state.volumeIndex().owned(name, owner(state, task));
        if (owned.isPresent()) {
            return owned;
        }
        var named = state.volumes().get(name);
        if (named == null || !VolumeRecords.binds(named) || VolumeRecords.hasOwn(state, name, lastNode)) {
            return Optional.empty();
        }
        if (named.getImplicit() && !named.getHome().equals(lastNode)) {
            // The record is that of another service, and this one may have its own data under the name.
            var others = state.nodesWithVolume(name);
            var constraints =
                    Constraints.of(state.revision(task).getTask().getPlacement().getConstraintsList());
            Predicate<String> allowed =
                    id -> state.node(id).filter(constraints::matches).isPresent();
            boolean excluded = state.node(named.getHome()).isPresent() && !allowed.test(named.getHome());
            if (others.contains(lastNode) || (excluded && others.stream().anyMatch(allowed))) {
                return Optional.empty();
            }
        }
        return Optional.of(named);
    }
}
