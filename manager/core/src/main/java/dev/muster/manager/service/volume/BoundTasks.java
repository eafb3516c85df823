package dev.muster.manager.service.volume;

import dev.muster.api.Availability;
import dev.muster.api.Explained;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.service.placement.Constraints;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the tasks of a node that is down which can run nowhere else, because of their volumes or their constraints. Only
 * the node's daemon may be away, and a replacement could only wait, so they are not given up. Nor are those with a lease, before their failover. Caches its results; one
 * thread, one state.
 */
public final class BoundTasks {
    private static final String KEPT = "; the task may still run there, and is kept until the node returns";

    private final ClusterState state;
    private final Map<List<Object>, Boolean> pinned = new HashMap<>();

    public BoundTasks(ClusterState state) {
        this.state = state;
    }

    public boolean keeps(Task task) {
        return reason(task).isPresent();
    }

    /** Why the task is kept, for users. Empty if it is not, or its node is not down. */
    public Optional<Explained> reason(Task task) {
        var node = state.node(task.getNodeId()).orElse(null);
        if (node == null
                || node.getStatus().getState() != NodeState.NODE_DOWN
                || node.getSpec().getAvailability() == Availability.AVAILABILITY_DRAIN
                || !isWanted(task)) {
            return Optional.empty();
        }
        var service = state.service(task.getServiceId()).orElseThrow();
        var down = NodeName.of(state, task.getNodeId()) + ", which is down";
        var volumes = volumes(service, task);
        if (!volumes.isEmpty()) {
            var advice = VolumeAdvice.ofLost(state, volumes, task.getNodeId());
            // The advice may name other nodes.
            var kept = "; the task may still run on " + NodeName.of(state, task.getNodeId())
                    + ", and is kept until that node returns"
                    + (Leases.protects(state, task) ? " or it fails over" : "");
            boolean rejoined = advice.ways().getFirst().action() == VolumeAdvice.Action.ADOPT;
            return Optional.of(advice.reason().withText(advice.line() + (rejoined ? "" : kept)));
        }
        var local = DataPlaces.local(state, service, task.getSlot())
                .filter(place -> place.getNodeId().equals(task.getNodeId()))
                .flatMap(place -> DataPlaces.obstacle(state, place, state.revision(task)));
        if (local.isPresent()) {
            return local;
        }
        if (Leases.protects(state, task)) {
            return Optional.of(Explained.of(
                    Code.NODE_DOWN,
                    task.getNodeId(),
                    "it is on " + down
                            + "; the task may still run there, and is kept until it fails over: see `muster status`"));
        }
        var shared = SingleWriters.shared(state, task);
        if (!shared.isEmpty()) {
            return Optional.of(Explained.of(
                    Code.NODE_DOWN,
                    task.getNodeId(),
                    "it is on " + down + ", and may still write to "
                            + shared.getFirst().title()
                            + "; to start it elsewhere, switch that host off, and run: muster node rm "
                            + VolumeAdvice.reference(state, task.getNodeId())));
        }
        if (isPinned(service, node)) {
            return Optional.of(
                    Explained.of(Code.NODE_DOWN, task.getNodeId(), "its constraints allow only " + down + KEPT));
        }
        return Optional.empty();
    }

    /** A task that has not started serves nobody, so nothing is lost by replacing it. */
    private static boolean isWanted(Task task) {
        return TaskStates.active(task)
                && !TaskStates.extra(task)
                && !task.getReplaceRequested()
                && TaskStates.reached(task, TaskState.TASK_STARTING);
    }

    /** Those on its node for which a replacement would wait. */
    private List<String> volumes(Service service, Task task) {
        var current = state.revision(service.getId(), service.getRevision()).orElseThrow();
        var own = HomeVolumes.of(state.revision(task), task.getSlot());
        return SlotVolumes.awaited(service.getSpec(), current, task.getSlot()).stream()
                .filter(name -> own.contains(name) && isOn(name, task.getNodeId()))
                .toList();
    }

    /** By its record or, if no record gives it a home, by the node's report. A node that has not reported may have it. */
    private boolean isOn(String name, String nodeId) {
        var recorded = VolumeRecords.on(state, name, nodeId).orElse(null);
        if (recorded != null) {
            // A numbered replica follows its disk to another node by itself.
            return !VolumeRecords.isForgotten(recorded)
                    && (VolumeRecords.isSingle(recorded)
                            || CopyList.otherNodeWithData(state, recorded).isEmpty());
        }
        var volume = state.volumes().get(name);
        return (state.nodesWithVolume(name).contains(nodeId) || VolumeReports.isAwaited(state, nodeId))
                && (volume == null || !VolumeRecords.hasHome(volume));
    }

    private boolean isPinned(Service service, Node node) {
        var expressions = service.getSpec().getTask().getPlacement().getConstraintsList();
        return !expressions.isEmpty()
                && !service.getSpec().hasGlobalJob()
                && pinned.computeIfAbsent(List.of(expressions, node.getId()), _ -> {
                    var constraints = Constraints.of(expressions);
                    return constraints.matches(node)
                            && state.nodes().values().stream()
                                    .noneMatch(
                                            other -> !other.getId().equals(node.getId()) && constraints.matches(other));
                });
    }
}
