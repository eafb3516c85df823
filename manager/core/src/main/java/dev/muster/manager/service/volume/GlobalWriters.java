package dev.muster.manager.service.volume;

import dev.muster.api.Explained;
import dev.muster.api.Node;
import dev.muster.api.NodeRole;
import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.label.VolumeLabels;
import dev.muster.api.service.TaskStates;
import dev.muster.api.volume.ServiceMounts;
import dev.muster.manager.service.placement.Constraints;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.state.object.Slot;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A global service whose constraints allow one node has a single task, and its data is that of any single task. Pure. */
public final class GlobalWriters {
    private GlobalWriters() {}

    /** The nodes that meet the constraints. */
    public static Stream<Node> nodes(ClusterState state, Service service) {
        return state.nodes().values().stream().filter(constraints(service)::matches);
    }

    static boolean mayRunOn(ClusterState state, Service service, String nodeId) {
        return state.node(nodeId).filter(constraints(service)::matches).isPresent();
    }

    /** Whether the service's task waits there because of {@link #obstacle}. */
    public static boolean waitsOn(ClusterState state, Service service, String nodeId) {
        return state.tasksBySlot(Slot.global(service.getId(), nodeId)).stream()
                .anyMatch(
                        task -> TaskStates.active(task) && obstacle(state, task).isPresent());
    }

    private static Constraints constraints(Service service) {
        return Constraints.of(service.getSpec().getTask().getPlacement().getConstraintsList());
    }

    /**
     * Why a task waits on a new manager: a constraint for managers has kept its service on one node. New constraints and labels
     * are refused for that reason, but a cluster must always be able to get managers.
     */
    public static Optional<Explained> obstacle(ClusterState state, Task task) {
        var service = state.service(task.getServiceId()).orElseThrow();
        if (!service.getSpec().hasGlobal() || !isForManagers(state, service, task)) {
            return Optional.empty();
        }
        var used = state.tasksByService(service.getId()).stream()
                .filter(SlotVolumes::hasRun)
                .collect(Collectors.toMap(Task::getNodeId, one -> one, (one, _) -> one));
        if (used.size() != 1 || used.containsKey(task.getNodeId())) {
            return Optional.empty();
        }
        var first = used.values().iterator().next();
        return DataMount.of(state, task).stream()
                .filter(data -> data.isGuarded(service)
                        && !VolumeLabels.accepts(service.getSpec(), data.name())
                        && !state.nodesWithVolume(data.name()).contains(task.getNodeId()))
                .filter(data -> state.nodesWithVolume(data.name()).contains(first.getNodeId())
                        || (!ServiceMounts.isKept(data.mount())
                                && data.found(first).isPresent()))
                .findFirst()
                .map(data -> Explained.of(
                        Code.SECOND_WRITER,
                        data.name(),
                        "its only task has run on " + NodeName.of(state, first.getNodeId()) + ", and this one would "
                                + (data.isShared(first) ? "also write to " : "start without its data in ")
                                + data.title()
                                + "; replace the constraint with one for that node; to run on all managers, label the service "
                                + VolumeLabels.ACCEPT.key() + "=" + data.name()));
    }

    private static boolean isForManagers(ClusterState state, Service service, Task task) {
        return state.node(task.getNodeId())
                .filter(node -> node.getRole() == NodeRole.ROLE_MANAGER)
                .filter(node -> !constraints(service)
                        .matches(node.toBuilder().setRole(NodeRole.ROLE_WORKER).build()))
                .isPresent();
    }
}
