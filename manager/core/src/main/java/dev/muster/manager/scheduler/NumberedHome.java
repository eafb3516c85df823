package dev.muster.manager.scheduler;

import dev.muster.api.Availability;
import dev.muster.api.Node;
import dev.muster.api.Reason;
import dev.muster.api.Task;
import dev.muster.api.Volume;
import dev.muster.api.service.TaskTimes;
import dev.muster.manager.service.fit.NodeFilter;
import dev.muster.manager.service.fit.TaskGroup;
import dev.muster.manager.service.placement.Constraints;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.CopyList;
import dev.muster.manager.service.volume.SlotVolumes;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.service.volume.VolumeReports;
import dev.muster.manager.service.volume.VolumeState;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The place of a numbered replica that has run on volumes whose names all replicas share. It returns to its data, or waits.
 * If that node takes no more tasks, it starts empty, but never on the data of another slot. Pure.
 *
 * @param nodeId where it has run
 */
record NumberedHome(ClusterState state, Task task, List<String> volumes, List<Volume> records, String nodeId) {
    /** Empty if the task may start anywhere. */
    static Optional<NumberedHome> of(ClusterState state, Task task, List<String> exclusive) {
        var volumes = SlotVolumes.owned(state, task).stream()
                .filter(name -> !exclusive.contains(name))
                .toList();
        if (volumes.isEmpty() || task.getSlot() == 0) {
            return Optional.empty();
        }
        var owner = SlotVolumes.owner(state, task);
        var records = volumes.stream()
                .flatMap(name -> owner.record(state, name).stream())
                .toList();
        if (!records.isEmpty()) {
            return Optional.of(new NumberedHome(
                    state, task, volumes, records, records.getFirst().getHome()));
        }
        boolean anyData =
                volumes.stream().anyMatch(name -> !state.nodesWithVolume(name).isEmpty());
        return state.tasksBySlot(task.getServiceId(), task.getSlot()).stream()
                .filter(SlotVolumes::hasStarted)
                .max(Comparator.comparing(TaskTimes::created))
                .filter(last -> anyData || VolumeReports.isAwaited(state, last.getNodeId()))
                .map(last -> new NumberedHome(state, task, volumes, records, last.getNodeId()));
    }

    /** A new slot may share the volume of a replica that runs, but does not take over the data of one that is away. */
    static Optional<NodeFilter> forNewSlots(ClusterState state, TaskGroup group) {
        var first = group.tasks().getFirst();
        var names = SlotVolumes.owned(state, first);
        var owner = SlotVolumes.owner(state, first);
        if (names.isEmpty() || !owner.isNumbered()) {
            return Optional.empty();
        }
        return Optional.of(new NodeFilter(
                Reason.Code.VOLUME_ELSEWHERE,
                (candidate, _) -> candidate.activeOf(group.serviceId()) > 0
                        || names.stream()
                                .noneMatch(name -> owner.meetsReplica(
                                        state, name, candidate.node().getId())),
                false,
                "the data of another replica on 1 node",
                "the data of other replicas on %d nodes",
                (_, _) -> "add a node, or save and remove volume " + names.getFirst() + " there"));
    }

    boolean has(String volume, String node) {
        return records.stream()
                .anyMatch(one -> one.getName().equals(volume) && one.getHome().equals(node));
    }

    /** The node for which it waits. That may be a new one, with the disk of the old. */
    Optional<Node> node() {
        if (records.isEmpty()) {
            return hasData(nodeId) || VolumeReports.isAwaited(state, nodeId) ? usable(nodeId) : Optional.empty();
        }
        var volume = records.getFirst();
        var moved = VolumeState.of(state, volume).isAtHome()
                ? Optional.<Node>empty()
                : CopyList.otherNodeWithData(state, volume).flatMap(this::usable);
        return moved.isPresent() ? moved : usable(nodeId);
    }

    private Optional<Node> usable(String id) {
        var constraints =
                Constraints.of(state.revision(task).getTask().getPlacement().getConstraintsList());
        return state.node(id)
                .filter(node -> !NodeEligibility.unreachable(Optional.of(node))
                        && node.getSpec().getAvailability() != Availability.AVAILABILITY_DRAIN
                        && constraints.matches(node));
    }

    private boolean hasData(String id) {
        return volumes.stream()
                .anyMatch(name -> state.nodesWithVolume(name).contains(id)
                        || VolumeRecords.on(state, name, id)
                                .filter(VolumeRecords::hasHome)
                                .isPresent());
    }

    /** Whether the node has said all that it has. It may have joined with the disk of another slot. */
    private static boolean isListed(Node node) {
        var list = node.getVolumeList();
        return node.hasVolumeList() && !list.getCut() && !list.getOutdated();
    }

    /** A replica that runs on a node may not have written its data yet. */
    NodeFilter awayFromOthers() {
        var name = volumes.getFirst();
        var own = state.node(nodeId).isPresent()
                ? "make " + NodeName.of(state, nodeId) + " available again, where this replica has run; or "
                : "";
        return new NodeFilter(
                Reason.Code.VOLUME_ELSEWHERE,
                (candidate, _) -> candidate.node().getId().equals(nodeId)
                        || (!hasData(candidate.node().getId())
                                && isListed(candidate.node())
                                && candidate.activeOf(task.getServiceId()) == 0),
                false,
                "other data in volume " + name + " on 1 node",
                "other data in volume " + name + " on %d nodes",
                (_, _) -> own + "add a node without that volume, where it starts empty");
    }
}
