package dev.muster.manager.scheduler;

import dev.muster.api.DataPlace;
import dev.muster.api.Explained;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.Reason.Code;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.TaskTimes;
import dev.muster.manager.scheduler.VolumeSharers.Sharer;
import dev.muster.manager.service.fit.Candidate;
import dev.muster.manager.service.fit.Explanation;
import dev.muster.manager.service.fit.FilterDetails;
import dev.muster.manager.service.fit.NodeFilter;
import dev.muster.manager.service.fit.TaskGroup;
import dev.muster.manager.service.placement.Constraints;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.CopyList;
import dev.muster.manager.service.volume.DataPlaces;
import dev.muster.manager.service.volume.Fences;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.service.volume.RecordedHome;
import dev.muster.manager.service.volume.ReplicaIdentity;
import dev.muster.manager.service.volume.SlotVolumes;
import dev.muster.manager.service.volume.VolumeAdvice;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.ClusterState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where the named volumes of a task have content. A volume is on one node: on any other the task would begin with an
 * empty one. A task waits for the node of the volumes that it alone uses in its service, since an empty database that
 * takes new data does more harm than a database that is down. A volume that all replicas mount is on each node anyway:
 * a new task goes back to where its slot was, if it can, else wherever there is room. For numbered replicas, see
 * {@link NumberedHome}. Pure.
 */
final class VolumeHomes {
    /** How many nodes and volumes a text names; limited because the text is stored with the task. */
    private static final int MAX_NAMED = 3;

    private final ClusterState state;
    private final TaskGroup group;
    private final Task task;
    private final List<String> all;
    private final List<String> exclusive;

    /** Those that decide where the task goes. */
    private final List<String> volumes;

    private final RecordedHome recorded;
    private final Optional<NumberedHome> numbered;
    private final Optional<DataPlace> place;

    VolumeHomes(ClusterState state, TaskGroup group, Task task) {
        this.state = state;
        this.group = group;
        this.task = task;
        this.all = HomeVolumes.of(group.revision(), task.getSlot());
        this.exclusive = all.isEmpty()
                ? all
                : state.service(group.serviceId())
                        .map(service -> HomeVolumes.exclusive(service.getSpec(), group.revision(), task.getSlot()))
                        .orElse(List.of());
        this.volumes = exclusive.isEmpty() ? all : exclusive;
        this.recorded = exclusive.isEmpty() || state.volumes().isEmpty()
                ? new RecordedHome(state, List.of())
                : RecordedHome.of(
                        state, task, exclusive, last().map(Task::getNodeId).orElse(""));
        this.numbered = NumberedHome.of(state, task, exclusive);
        this.place =
                state.service(group.serviceId()).flatMap(service -> DataPlaces.local(state, service, task.getSlot()));
    }

    Task task() {
        return task;
    }

    /** See {@link HomeVolumes#exclusive}. */
    List<String> exclusive() {
        return exclusive;
    }

    /** Why the task has to wait, whatever the nodes are like. */
    Optional<Explained> obstacle() {
        return recorded.obstacle()
                .or(() -> numbered.flatMap(NumberedHome::obstacle)
                        .filter(_ -> nodesOfExclusive().isEmpty()))
                .or(() -> place.flatMap(one -> DataPlaces.obstacle(state, one, group.revision())))
                .or(() -> Fences.obstacle(state, task));
    }

    /** Whether nodes that suit other tasks of its group may not suit this one. */
    boolean needsOwnFilters() {
        return place.isPresent()
                || ExistingVolumes.dependOnSlot(group)
                || !restrictions().isEmpty();
    }

    /** The nodes that have the task's volumes; the task waits for one of them. Empty if it can start anywhere. */
    List<Node> nodes() {
        var nodes = nodesOfExclusive();
        return nodes.isEmpty() ? numbered.flatMap(NumberedHome::node).stream().toList() : nodes;
    }

    /** For a task without {@link #nodes}: keeps it away from the data of other slots, and from what is left of deleted data. */
    List<NodeFilter> restrictions() {
        return Stream.of(numbered.flatMap(NumberedHome::awayFromOthers), awayFromLeftOvers(), forNewSlot())
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<NodeFilter> forNewSlot() {
        return all.stream().anyMatch(name -> VolumeRecords.anyNamed(state, name))
                        && SlotVolumes.owner(state, task).isNumbered()
                ? Optional.of(NumberedHome.forNewSlots(state, task))
                : Optional.empty();
    }

    private Optional<NodeFilter> awayFromLeftOvers() {
        if (exclusive.stream()
                .flatMap(name -> state.nodesWithVolume(name).stream())
                .noneMatch(this::hasLeftOver)) {
            return Optional.empty();
        }
        var text = "outdated data in volume " + exclusive.getFirst();
        return Optional.of(new NodeFilter(
                Code.VOLUME_ELSEWHERE,
                (candidate, _) -> !hasLeftOver(candidate.node().getId()),
                false,
                text + " on 1 node",
                text + " on %d nodes",
                (_, _) -> "to start empty, run there: muster volume rm " + exclusive.getFirst()));
    }

    /** The filters for tasks that have no home yet. Their volumes could not be made on a read-only disk. */
    static List<NodeFilter> forNewVolumes(ClusterState state, TaskGroup group, List<NodeFilter> filters) {
        var all = new ArrayList<>(filters);
        ExistingVolumes.filter(state, group).ifPresent(all::add);
        ExistingVolumes.withFiles(state, group).ifPresent(all::add);
        ExistingVolumes.withFilesToRead(state, group).ifPresent(all::add);
        if (HomeVolumes.hasLocal(group.revision())) {
            all.add(new NodeFilter(
                    Code.NODES_UNSUITABLE,
                    (candidate, _) -> !candidate.node().getVolumeList().getReadOnly(),
                    true,
                    "a read-only disk on 1 node",
                    "read-only disks on %d nodes",
                    (_, _) -> ""));
        }
        if (!SlotVolumes.owned(state, group.tasks().getFirst()).isEmpty()) {
            all.add(new NodeFilter(
                    Code.NODES_UNSUITABLE,
                    (candidate, _) -> VolumeRecords.missingOn(
                                    state, candidate.node().getId())
                            .isEmpty(),
                    true,
                    "missing volumes on 1 node",
                    "missing volumes on %d nodes",
                    (excluded, _) ->
                            hiddenByDisk(state, excluded.iterator().next().node())));
        }
        return all;
    }

    private static String hiddenByDisk(ClusterState state, Node node) {
        return "first resolve why volume "
                + VolumeRecords.missingOn(state, node.getId()).orElseThrow() + " is missing on "
                + FilterDetails.name(node) + ": a disk that is mounted later would hide new data";
    }

    private boolean hasLeftOver(String nodeId) {
        return exclusive.stream().anyMatch(name -> CopyList.isLeftOver(state, name, nodeId));
    }

    /** Without a record, the tasks and the reported names choose the first home. */
    private List<Node> nodesOfExclusive() {
        if (exclusive.isEmpty()) {
            return List.of();
        }
        if (recorded.node().isPresent()) {
            return recorded.node().stream().toList();
        }
        var last = last().flatMap(former -> state.node(former.getNodeId()));
        if (last.isPresent()) {
            // Data on other nodes is older. If this node has none, it was removed or given up.
            return last.filter(this::binds).stream().toList();
        }
        var prepared = prepared().filter(this::binds);
        if (prepared.isPresent()) {
            return List.of(prepared.get());
        }
        var counts = new HashMap<String, Integer>();
        volumes.forEach(volume -> state.nodesWithVolume(volume).forEach(id -> counts.merge(id, 1, Integer::sum)));
        var owner = SlotVolumes.owner(state, task);
        counts.keySet()
                .removeIf(id -> hasLeftOver(id)
                        || volumes.stream()
                                .anyMatch(name -> owner.meetsReplica(state, name, id)
                                        || VolumeRecords.isForgotten(state, name, id)));
        int maximum = counts.values().stream().mapToInt(count -> count).max().orElse(0);
        return counts.entrySet().stream()
                .filter(entry -> entry.getValue() == maximum)
                .map(entry -> state.node(entry.getKey()))
                .flatMap(Optional::stream)
                .sorted(Comparator.comparing(Node::getId))
                .toList();
    }

    /**
     * The node of the slot's last task, although its own volumes are empty there: a program may write only when it stops.
     * After a failure, another node may be better. Without a last task, a node with data that was given up.
     */
    Optional<Node> mayGetData() {
        if (exclusive.isEmpty()) {
            return Optional.empty();
        }
        var last = last();
        return last.isPresent()
                ? last.filter(former -> !TaskStates.failed(former)).flatMap(former -> state.node(former.getNodeId()))
                : state.nodesWithVolume(exclusive.getFirst()).stream()
                        .findFirst()
                        .flatMap(state::node);
    }

    /** For a service with several tasks: the node on which the task's slot left data that the task can reuse. */
    Optional<Node> preferred() {
        if (volumes.isEmpty()) {
            return Optional.empty();
        }
        var node = last().flatMap(former -> state.node(former.getNodeId()));
        return node.isPresent() && hasSome(node.get()) ? node : prepared();
    }

    /** The node on which pre_start has prepared the slot's volumes. It may not have reported their content yet. */
    private Optional<Node> prepared() {
        return state.taskQueries().extraTasks(group.serviceId()).stream()
                .filter(other -> Hooks.isPreStart(other)
                        && other.getSlot() == task.getSlot()
                        && other.getStatus().getState() == TaskState.TASK_COMPLETE)
                .max(Comparator.comparing(TaskTimes::created))
                .flatMap(hook -> state.node(hook.getNodeId()));
    }

    private boolean binds(Node node) {
        return volumes.stream()
                .anyMatch(volume -> has(node, volume) && !VolumeRecords.isForgotten(state, volume, node.getId()));
    }

    private boolean hasSome(Node node) {
        return volumes.stream().anyMatch(volume -> has(node, volume));
    }

    private boolean has(Node node, String volume) {
        return recorded.has(volume, node.getId())
                || numbered.filter(home -> home.has(volume, node.getId())).isPresent()
                || state.nodesWithVolume(volume).contains(node.getId())
                || (!node.hasVolumeList() && hasRunOn(node, volume));
    }

    /** Whether a task of the slot may have written to the volume on that node. */
    private boolean hasRunOn(Node node, String volume) {
        return state.tasksBySlot(group.serviceId(), task.getSlot()).stream()
                .filter(other -> other.getNodeId().equals(node.getId()) && SlotVolumes.hasStarted(other))
                .flatMap(other -> VolumeRecords.names(state.revision(other), other.getSlot()))
                .anyMatch(volume::equals);
    }

    /** The last task of the slot that was given a node and had one of the volumes. */
    private Optional<Task> last() {
        return state.tasksBySlot(group.serviceId(), task.getSlot()).stream()
                .filter(other -> !other.getId().equals(task.getId())
                        && !other.getNodeId().isEmpty())
                .filter(other -> VolumeRecords.names(state.revision(other), other.getSlot())
                        .anyMatch(volumes::contains))
                .max(Comparator.comparing(TaskTimes::created));
    }

    /** The task with a note for users, if its volumes on this node may not hold the data that they expect. */
    Task noted(Node node, List<Sharer> sharers) {
        if (volumes.isEmpty() || !node.hasVolumeList()) {
            return task;
        }
        boolean ranBefore = last().isPresent();
        var note = all.stream()
                .filter(volume -> !recorded.has(volume, node.getId()))
                .flatMap(volume -> note(volume, node, ranBefore).or(() -> apart(volume, node, sharers)).stream())
                .limit(MAX_NAMED)
                .collect(Collectors.joining("; "));
        return note.isEmpty() ? task : task.toBuilder().setPlacementNote(note).build();
    }

    private Optional<String> apart(String volume, Node node, List<Sharer> sharers) {
        return sharers.stream()
                .filter(sharer -> sharer.volumes().contains(volume))
                .flatMap(sharer -> sharer
                        .nodeId()
                        .filter(id -> !id.equals(node.getId()))
                        .flatMap(state::node)
                        .map(other -> "volume " + volume + " is not shared with "
                                + sharer.revision().getServiceName() + ", which has its own on "
                                + FilterDetails.name(other))
                        .stream())
                .findFirst();
    }

    private Optional<String> note(String volume, Node node, boolean ranBefore) {
        var otherHosts = state.nodesWithVolume(volume).stream()
                .filter(id -> !id.equals(node.getId()))
                .limit(MAX_NAMED)
                .flatMap(id -> state.node(id).stream())
                .map(FilterDetails::name)
                .collect(Collectors.joining(", "));
        if (otherHosts.isEmpty()) {
            return Optional.empty();
        }
        if (!has(node, volume)) {
            return Optional.of("empty volume " + volume + ": there is data on " + otherHosts);
        }
        return exclusive.contains(volume) && !ranBefore
                ? Optional.of("volume " + volume + " has data on " + otherHosts + " too")
                : Optional.empty();
    }

    /** Why a task waits, given the nodes that have its volumes and cannot take it. */
    Explained explain(Collection<Candidate> homes, List<NodeFilter> filters, Optional<Task> former) {
        if (homes.isEmpty()) {
            return Explanation.of(filters, homes, former);
        }
        var home = homes.iterator().next().node();
        var obstacle = FilterDetails.unavailability(home).or(() -> unmetConstraint(home));
        var reasons = obstacle.isPresent()
                ? Explanation.summary(filters, homes, former) + ": "
                : Explanation.of(filters, homes, former).text() + "; ";
        boolean movable = exclusive.stream().anyMatch(volume -> has(home, volume));
        var here = (movable ? exclusive : all)
                .stream()
                        .filter(volume -> has(home, volume) && !VolumeRecords.isForgotten(state, volume, home.getId()))
                        .limit(MAX_NAMED)
                        .toList();
        if (!here.isEmpty() && NodeEligibility.unreachable(Optional.of(home))) {
            return VolumeAdvice.ofLost(state, here, home.getId()).reason();
        }
        var text = reasons
                + (here.size() == 1 ? "volume " : "volumes ")
                + String.join(", ", here)
                + (here.size() == 1 ? " is on " : " are on ")
                + FilterDetails.name(home)
                + obstacle.map(which -> ", " + which).orElse("");
        if (obstacle.isPresent() && home.getStatus().getState() == NodeState.NODE_READY && !here.isEmpty()) {
            text += (movable ? "; to move the data too: muster volume move " + here.getFirst() : "")
                    + "; to start without the data: "
                    + VolumeAdvice.forgetCommand(state, here.getFirst(), home.getId());
        }
        var advice = HomeVolumes.startEmptyAdvice(state, here);
        if (advice.isPresent() && !ReplicaIdentity.has(group.revision().getTask())) {
            text += "; " + advice.get();
        }
        return Explained.of(Code.VOLUME_ELSEWHERE, here, text);
    }

    private Optional<String> unmetConstraint(Node home) {
        return Constraints.of(group.revision().getTask().getPlacement().getConstraintsList()).all().stream()
                .filter(constraint -> !constraint.matches(home))
                .findFirst()
                .map(constraint -> "which does not meet " + constraint);
    }
}
