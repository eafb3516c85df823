package dev.muster.manager.scheduler;

import dev.muster.api.Explained;
import dev.muster.api.Node;
import dev.muster.api.Reason;
import dev.muster.api.Task;
import dev.muster.api.Volume;
import dev.muster.api.service.TaskTimes;
import dev.muster.manager.service.fit.NodeFilter;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.CopyList;
import dev.muster.manager.service.volume.SlotVolumes;
import dev.muster.manager.service.volume.VolumeAdvice;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.service.volume.VolumeReports;
import dev.muster.manager.service.volume.VolumeState;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The place of a numbered replica with volumes whose names all replicas share. It returns to its data, or waits. If it has
 * none, or a user has given that up, it starts empty, and never on the data of another slot. Pure.
 *
 * @param lastNode where it has run; empty if that is not known
 */
record NumberedHome(ClusterState state, Task task, List<String> volumes, List<Volume> records, String lastNode) {
    /** Empty for any other task. */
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
        var last = state.tasksBySlot(task.getServiceId(), task.getSlot()).stream()
                .filter(SlotVolumes::hasStarted)
                .max(Comparator.comparing(TaskTimes::created));
        return Optional.of(new NumberedHome(
                state, task, volumes, records, last.map(Task::getNodeId).orElse("")));
    }

    /** A new slot may share the volume of a replica that runs, but does not take over the data of one that is away. */
    static NodeFilter forNewSlots(ClusterState state, Task task) {
        var names = SlotVolumes.owned(state, task);
        var owner = SlotVolumes.owner(state, task);
        return new NodeFilter(
                Reason.Code.VOLUME_ELSEWHERE,
                (candidate, _) -> candidate.activeOf(task.getServiceId()) > 0
                        || names.stream()
                                .noneMatch(name -> owner.meetsReplica(
                                        state, name, candidate.node().getId())),
                false,
                "the data of another replica on 1 node",
                "the data of other replicas on %d nodes",
                (_, _) -> "add a node, or save and remove volume " + names.getFirst() + " there");
    }

    boolean has(String volume, String node) {
        return records.stream()
                .anyMatch(one -> one.getName().equals(volume) && one.getHome().equals(node));
    }

    /** Why it cannot be placed anywhere: its data is on a node that is down or removed. */
    Optional<Explained> obstacle() {
        return records.stream()
                .limit(1)
                .filter(_ -> NodeEligibility.unreachable(node()))
                .flatMap(volume -> VolumeAdvice.of(state, volume).stream())
                .map(VolumeAdvice::reason)
                .findFirst();
    }

    /** The node for which it waits. That may be a new one, with the disk of the old. */
    Optional<Node> node() {
        if (records.isEmpty()) {
            return state.node(lastNode)
                    .filter(_ -> hasData(lastNode) || VolumeReports.isAwaited(state, lastNode))
                    .filter(_ -> volumes.stream().noneMatch(name -> VolumeRecords.isForgotten(state, name, lastNode)));
        }
        var volume = records.getFirst();
        return CopyList.otherNodeWithData(state, volume)
                .flatMap(state::node)
                .filter(node -> NodeEligibility.takesTasks(node)
                        && !VolumeState.of(state, volume).isAtHome())
                .or(() -> state.node(volume.getHome()));
    }

    private boolean hasData(String id) {
        return volumes.stream()
                .anyMatch(name -> state.nodesWithVolume(name).contains(id)
                        || VolumeRecords.on(state, name, id)
                                .filter(VolumeRecords::hasHome)
                                .isPresent());
    }

    /** Whether it was last there, as far as is known. */
    private boolean isOwn(String id) {
        return lastNode.isEmpty()
                ? VolumeRecords.on(state, volumes.getFirst(), id)
                        .filter(volume -> SlotVolumes.owner(state, task).hasLeft(state, volume))
                        .isPresent()
                : id.equals(lastNode);
    }

    /** Whether the node has said all that it has. It may have joined with the disk of another slot. */
    private static boolean isListed(Node node) {
        var list = node.getVolumeList();
        return node.hasVolumeList() && !list.getCut() && !list.getOutdated();
    }

    /** For a replica that is not new, and has no {@link #node}. One that runs on a node may not have written its data yet. */
    Optional<NodeFilter> awayFromOthers() {
        var owner = SlotVolumes.owner(state, task);
        boolean ranBesideData = !lastNode.isEmpty()
                && volumes.stream()
                        .anyMatch(name -> !state.nodesWithVolume(name).isEmpty());
        if (!ranBesideData
                && volumes.stream()
                        .flatMap(name -> VolumeRecords.named(state, name))
                        .noneMatch(volume -> owner.hasLeft(state, volume))) {
            return Optional.empty();
        }
        var name = volumes.getFirst();
        var own = state.node(lastNode).isPresent()
                ? "make " + NodeName.of(state, lastNode) + " available again, where this replica has run; or "
                : "";
        return Optional.of(new NodeFilter(
                Reason.Code.VOLUME_ELSEWHERE,
                (candidate, _) -> isOwn(candidate.node().getId())
                        || (!hasData(candidate.node().getId())
                                && isListed(candidate.node())
                                && candidate.activeOf(task.getServiceId()) == 0),
                false,
                "other data in volume " + name + " on 1 node",
                "other data in volume " + name + " on %d nodes",
                (_, _) -> own + "add a node without that volume, where it starts empty"));
    }
}
