package dev.muster.manager.service.disruption;

import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskTimes;
import dev.muster.manager.service.placement.Constraints;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.placement.Platforms;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.service.volume.ReplicaIdentity;
import dev.muster.manager.state.ClusterState;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Members are replicas that each have their own data, as those of etcd do. Most of them may have to run at all times. Pure. */
public final class Members {
    private Members() {}

    public static boolean areIn(Service service) {
        var spec = service.getSpec();
        return Replicas.isReplicated(spec) && Replicas.of(spec) > 1 && ReplicaIdentity.hasOwnData(spec.getTask());
    }

    /** Whether they move only together with their volumes. */
    public static boolean haveLocalVolumes(Service service) {
        return areIn(service) && HomeVolumes.hasLocal(service);
    }

    /** The last placed task of each slot, by node id. A member that waits so counts where its data is. */
    public static Map<String, List<Task>> byNode(ClusterState state, Service service) {
        return state.slots(service.getId()).values().stream()
                .flatMap(slot -> lastPlaced(slot.values()).stream())
                .collect(Collectors.groupingBy(Task::getNodeId, TreeMap::new, Collectors.toList()));
    }

    /** The members on a node that has more than half of them, if another node may take one. Otherwise empty. */
    public static List<Task> crowded(ClusterState state, Service service) {
        if (!areIn(service) || service.hasStopped() || service.getPendingDelete()) {
            return List.of();
        }
        var byNode = byNode(state, service);
        var most = byNode.values().stream()
                .max(Comparator.comparingInt(List::size))
                .orElse(List.of());
        var placement = service.getSpec().getTask().getPlacement();
        var constraints = Constraints.of(placement.getConstraintsList());
        boolean avoidable = areMost(service, most)
                && state.nodes().values().stream()
                        .filter(node ->
                                byNode.getOrDefault(node.getId(), List.of()).size() + 2 <= most.size())
                        .anyMatch(node -> NodeEligibility.takesTasks(node)
                                && constraints.matches(node)
                                && Platforms.fits(placement.getPlatformsList(), node));
        return avoidable ? most : List.of();
    }

    public static boolean areMost(Service service, List<Task> tasks) {
        return areIn(service) && tasks.size() > Replicas.of(service.getSpec()) / 2;
    }

    public static Optional<Task> lastPlaced(Collection<Task> slot) {
        return slot.stream()
                .filter(task -> !task.getNodeId().isEmpty() && task.getDesiredState() != TaskState.TASK_REMOVE)
                .max(Comparator.comparing(TaskTimes::created));
    }
}
