package dev.muster.manager.dashboard.view.node;

import dev.muster.api.Node;
import dev.muster.api.PublishMode;
import dev.muster.api.RestartPolicy;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskSpec;
import dev.muster.manager.service.placement.Constraints;
import dev.muster.manager.service.placement.HostAccess;
import dev.muster.manager.service.placement.Platforms;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.ClusterState;
import java.util.List;
import java.util.Optional;

/** Whether the tasks of a service could start again elsewhere, if their node failed or was drained. Pure. */
final class Failover {
    private Failover() {}

    /** Those of the nodes on which such a task may run, whatever runs there already. */
    static List<Node> fitting(TaskSpec task, List<Node> nodes) {
        var constraints = Constraints.of(task.getPlacement().getConstraintsList());
        return nodes.stream()
                .filter(node -> constraints.matches(node)
                        && Platforms.fits(task.getPlacement().getPlatformsList(), node)
                        && HostAccess.fits(task, node))
                .toList();
    }

    /** The volume that holds the task on its node. */
    static Optional<String> volume(ClusterState state, Service service, Task task) {
        return HomeVolumes.exclusive(service.getSpec(), state.revision(task), task.getSlot()).stream()
                .filter(volume ->
                        VolumeRecords.on(state, volume, task.getNodeId()).isPresent()
                                || state.nodesWithVolume(volume).contains(task.getNodeId()))
                .findFirst();
    }

    /** Whether a task that loses its node is replaced at all. */
    static boolean restarts(Service service) {
        return service.getSpec().getTask().getRestart().getCondition() != RestartPolicy.Condition.NONE;
    }

    /** Whether the fitting nodes other than one have room for this many more tasks of the service. */
    static boolean hasRoom(ClusterState state, Service service, List<Node> fitting, String leaving, long tasks) {
        long missing = tasks;
        for (int i = 0; i < fitting.size() && missing > 0; i++) {
            missing -= fitting.get(i).getId().equals(leaving) ? 0 : room(state, service, fitting.get(i));
        }
        return missing <= 0;
    }

    /** How many more tasks of the service the node can take. */
    static long room(ClusterState state, Service service, Node node) {
        var task = service.getSpec().getTask();
        var load = state.load(node.getId());
        var has = node.getDescription().getResources();
        var reserved = task.getResources().getReservations();
        boolean hostPort = false;
        for (var port : service.getSpec().getEndpoint().getPortsList()) {
            hostPort |= port.getPublishMode() == PublishMode.PUBLISH_HOST && port.getPublishedPort() != 0;
        }
        long limit = hostPort ? 1 : task.getPlacement().getMaxReplicas();
        long room = limit > 0 ? limit - load.activeOf(service.getId()) : Integer.MAX_VALUE;
        if (reserved.getNanoCpus() > 0) {
            room = Math.min(room, (has.getNanoCpus() - load.nanoCpus()) / reserved.getNanoCpus());
        }
        if (reserved.getMemoryBytes() > 0) {
            room = Math.min(room, (has.getMemoryBytes() - load.memoryBytes()) / reserved.getMemoryBytes());
        }
        return Math.clamp(room, 0, Integer.MAX_VALUE);
    }
}
