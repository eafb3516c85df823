package dev.muster.manager.service.volume;

import dev.muster.api.DataVersion;
import dev.muster.api.Node;
import dev.muster.api.ServiceRevision;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Volume;
import dev.muster.api.VolumeOrBuilder;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import dev.muster.api.volume.DataCheck;
import dev.muster.manager.service.placement.Constraints;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.Slot;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Which data belongs to a slot. A slot owns the local volumes on which it has run, unless any replica may use any of them. Pure. */
public final class SlotVolumes {
    private SlotVolumes() {}

    /** The names of the volumes in which the task must find the data of its slot. */
    public static List<String> owned(ClusterState state, Task task) {
        var revision = state.revision(task);
        if (!HomeVolumes.hasLocal(revision)) {
            return List.of();
        }
        var spec = state.service(task.getServiceId()).orElseThrow().getSpec();
        if (Replicas.isGlobal(spec)) {
            return HomeVolumes.of(revision, state.node(task.getNodeId()).orElse(Node.getDefaultInstance()));
        }
        return awaited(spec, revision, task.getSlot());
    }

    /** The names of the volumes for whose node a task of the slot waits. */
    static List<String> awaited(ServiceSpec spec, ServiceRevision revision, long slot) {
        return isNumbered(spec, revision)
                ? HomeVolumes.of(revision, slot)
                : HomeVolumes.exclusive(spec, revision, slot);
    }

    private static boolean isNumbered(ServiceSpec spec, ServiceRevision revision) {
        return Replicas.isReplicated(spec) && ReplicaIdentity.has(revision.getTask());
    }

    public static VolumeOwner owner(ClusterState state, Task task) {
        var revision = state.revision(task);
        var spec = state.service(task.getServiceId()).orElseThrow().getSpec();
        var slot = isNumbered(spec, revision) ? Long.toUnsignedString(task.getSlot()) : "";
        return new VolumeOwner(revision.getServiceName(), Replicas.isGlobal(spec) ? task.getNodeId() : slot);
    }

    /** Whether a replica may have written to its volumes. */
    public static boolean hasStarted(Task task) {
        return !task.getNodeId().isEmpty()
                && !TaskStates.extra(task)
                && TaskStates.reached(task, TaskState.TASK_STARTING)
                && task.getStatus().getState() != TaskState.TASK_REJECTED;
    }

    /** The same as a fact: a task that has ended may only have waited. */
    public static boolean hasRun(Task task) {
        return hasStarted(task) && (!TaskStates.ended(task) || task.getStatus().getStartingAt() != 0);
    }

    /** Any other task says where the data was, not where it is. */
    public static boolean runs(ClusterState state, Task task) {
        return TaskStates.active(task)
                && !task.getReplaceRequested()
                && !NodeEligibility.unreachable(state.node(task.getNodeId()));
    }

    /** Whether it runs, and no drain or update is about to replace it on another node. */
    public static boolean stays(ClusterState state, Task task) {
        return runs(state, task)
                && !NodeEligibility.evicts(state.node(task.getNodeId()))
                && state.tasksBySlot(Slot.filed(task)).stream()
                        .noneMatch(other ->
                                TaskStates.active(other) && !other.getNodeId().equals(task.getNodeId()));
    }

    /** Whether no task needs this volume of a further replica any more: its service is back to one task, which has another. */
    public static boolean isSpare(ClusterState state, Volume volume) {
        var named = state.volumes().get(volume.getName());
        if (named == null || VolumeRecords.isSingle(volume) || volume.getOwnersCount() > 0) {
            return false;
        }
        return VolumeOwner.of(named)
                        .filter(VolumeOwner::isSole)
                        .flatMap(owner -> state.serviceNamed(owner.service()).stream())
                        .anyMatch(service -> !volume.hasPolicy()
                                || service.getId().equals(volume.getPolicy().getServiceId()))
                && VolumeRecords.users(state, List.of(volume.getName()), volume.getHome()).stream()
                        .noneMatch(TaskStates::active);
    }

    /** Whether the volume's node is lost, and tasks use the same data on another one, as after its host has joined again. */
    public static boolean hasSuccessor(ClusterState state, Volume volume) {
        if (VolumeRecords.isSingle(volume) || !(VolumeState.of(state, volume) instanceof VolumeState.Lost)) {
            return false;
        }
        var name = volume.getName();
        return state.volumeIndex().reportedAs(name, volume.getVersion().getId()).values().stream()
                .flatMap(found -> VolumeRecords.on(state, name, found.getNodeId()).stream())
                .anyMatch(other -> VolumeState.of(state, other).isReadable());
    }

    /** The names of the existing services whose slots own the volume, and which still mount one of that name. */
    public static List<String> services(ClusterState state, VolumeOrBuilder volume) {
        return volume.getOwnersList().stream()
                .filter(owner -> mounts(state, owner, volume.getName()))
                .map(owner -> VolumeOwner.parse(owner).service())
                .distinct()
                .toList();
    }

    private static boolean mounts(ClusterState state, String owner, String name) {
        return state.serviceNamed(VolumeOwner.parse(owner).service())
                .flatMap(service -> state.revision(service.getId(), service.getRevision()))
                .filter(revision ->
                        HomeVolumes.sources(revision).anyMatch(source -> source.equals(name) || source.contains("{{")))
                .isPresent();
    }

    /** For a service that is about to change: each unusable volume that its only task has waited for. */
    public static Stream<VolumeAdvice> givenUp(ClusterState state, ServiceSpec spec, ServiceRevision revision) {
        var service = revision.getServiceName();
        var kept = awaited(spec, revision, 1);
        return VolumeRecords.names(revision, 1)
                .filter(name -> !kept.contains(name))
                .flatMap(name -> new VolumeOwner(service, "").record(state, name).stream())
                .filter(volume -> !VolumeState.of(state, volume).isReadable())
                .flatMap(volume -> VolumeAdvice.of(state, volume).stream());
    }

    /** By name, what the task's node must have before the task starts. */
    public static Map<String, DataVersion> expected(ClusterState state, Task task) {
        var expected = new TreeMap<String, DataVersion>();
        for (var name : owned(state, task)) {
            VolumeRecords.on(state, name, task.getNodeId())
                    .filter(VolumeRecords::mustExist)
                    .ifPresent(volume -> expected.put(name, volume.getVersion()));
        }
        return expected;
    }

    /** The task's volumes of which its slot now has the data on another node. */
    public static List<String> left(ClusterState state, Task task) {
        return owned(state, task).stream()
                .filter(name -> state.volumeIndex()
                        .owned(name, owner(state, task).text())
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
        var owned = owner(state, task).record(state, name);
        if (owned.isPresent()) {
            return owned;
        }
        var named = state.volumes().get(name);
        if (named == null || !VolumeRecords.binds(named)) {
            return Optional.empty();
        }
        if (VolumeRecords.isForgotten(state, name, lastNode)) {
            return Optional.of(named).filter(volume -> !VolumeRecords.isForgotten(volume));
        }
        if (VolumeRecords.hasOwn(state, name, lastNode)) {
            return Optional.empty();
        }
        if (named.getOwnersCount() == 0
                && !named.getHome().equals(lastNode)
                && state.nodesWithVolume(name).contains(lastNode)
                && DataCheck.of(named.getVersion(), state.volumeIndex().reported(name, lastNode)) == DataCheck.OTHER) {
            // The slot was allowed to start empty there.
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
