package dev.muster.manager.service.disruption;

import dev.muster.api.Replicas;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskTimes;
import dev.muster.manager.service.volume.ReplicaIdentity;
import dev.muster.manager.state.ClusterState;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Members are replicas that each have their own data, as those of etcd do. Most of them may have to run at all times. Pure. */
public final class Members {
    private Members() {}

    public static boolean areIn(Service service) {
        var spec = service.getSpec();
        return Replicas.isReplicated(spec) && Replicas.of(spec) > 1 && ReplicaIdentity.hasOwnData(spec.getTask());
    }

    /** One task for each slot whose tasks have had a node: the newest of those. A member that waits counts where its data is. */
    public static List<Task> placed(ClusterState state, Service service) {
        return state.slots(service.getId()).values().stream()
                .flatMap(slot -> lastPlaced(slot.values()).stream())
                .toList();
    }

    public static Optional<Task> lastPlaced(Collection<Task> slot) {
        return slot.stream()
                .filter(task -> !task.getNodeId().isEmpty() && task.getDesiredState() != TaskState.TASK_REMOVE)
                .max(Comparator.comparing(TaskTimes::created));
    }
}
