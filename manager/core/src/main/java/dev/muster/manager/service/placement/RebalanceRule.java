package dev.muster.manager.service.placement;

import dev.muster.api.RebalanceStatus;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import dev.muster.api.label.PlacementLabels;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.UpdateMessages;
import dev.muster.manager.state.ClusterState;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** When a service can be rebalanced. Pure. */
public final class RebalanceRule {
    private RebalanceRule() {}

    public static boolean isOpen(Service service) {
        return service.hasRebalance() && !service.getRebalance().hasEndedAt();
    }

    public static RebalanceStatus.Builder begin(Instant now) {
        return RebalanceStatus.newBuilder().setStartedAt(Timestamps.of(now)).setBatchAt(Timestamps.of(now));
    }

    /** Why a rebalancing cannot begin now; empty if it can. */
    public static Optional<String> refusal(ClusterState state, Service service) {
        return obstacle(service)
                .or(() -> isSteady(state, service) ? Optional.empty() : Optional.of("not all of its tasks run yet"));
    }

    /** Why a rebalancing can neither begin nor go on. */
    public static Optional<String> obstacle(Service service) {
        if (service.hasStopped()) {
            return Optional.of("it is stopped");
        }
        return UpdateMessages.isOpen(service.getUpdateStatus())
                ? Optional.of("its update has not ended")
                : PlacementLabels.whyTasksStay(service.getSpec());
    }

    /** Whether each replica has one task, which runs and is not about to be replaced. */
    public static boolean isSteady(ClusterState state, Service service) {
        return state.taskQueries().runningTasks(service.getId()) == Replicas.of(service.getSpec())
                && wanted(state, service)
                        .allMatch(task ->
                                TaskStates.up(task) && task.getMoveTo().isEmpty() && !task.getReplaceRequested());
    }

    /** The replicas that were not told to stop. */
    public static Stream<Task> wanted(ClusterState state, Service service) {
        return state.taskQueries().inSlots(service.getId()).filter(task -> !TaskStates.stopRequested(task));
    }
}
