package dev.muster.manager.monitoring.metrics;

import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.api.ServiceCounts;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.UpdateStatus;
import dev.muster.api.service.Replicas;
import dev.muster.api.text.LetterCase;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.Counts;
import dev.muster.metrics.Families;
import dev.muster.metrics.LabelNames;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Metrics of each service, and of the tasks that wait, from the leader's state. A scrape reads the tasks of only those services that have
 * changed since the last scrape. Any thread.
 */
public final class ServiceMetrics {
    private static final String[] REPLICAS = {"stack", "service", "mode"};
    private static final String[] UPDATE = {"stack", "service", "state"};
    private static final LabelNames REPLICA_LABELS = new LabelNames(REPLICAS);
    private static final LabelNames UPDATE_LABELS = new LabelNames(UPDATE);

    private final ScrapeCache<Service, Row> rows = new ScrapeCache<>();
    private final ScrapeCache<Map<String, Task>, List<WaitingReason>> waiting = new ScrapeCache<>();

    /**
     * The samples of one service.
     *
     * @param slots the tasks that were counted
     * @param own whether the service has series of its own
     */
    private record Row(
            Object slots,
            boolean own,
            LabelNames.Labels labels,
            double desired,
            double running,
            Optional<LabelNames.Labels> update) {}

    public synchronized void add(ClusterState state, Families to) {
        addServices(state, to);
        addWaiting(state, to);
    }

    @SuppressWarnings("ReferenceEquality") // to compare the tasks would cost as much as to count them
    private void addServices(ClusterState state, Families to) {
        var desired = to.gauge(
                "muster_service_replicas_desired",
                "Tasks that a service should be running now; for a job, only tasks that have yet to complete",
                REPLICAS);
        var running = to.gauge("muster_service_replicas_running", "Running tasks of a service", REPLICAS);
        var updates = to.gauge(
                "muster_service_update_state", "1 for the state that the last update of a service is in", UPDATE);
        var labels = ServiceLabels.of(state);
        var round = rows.next();
        state.services().forEach((id, service) -> {
            if (!service.getPendingDelete()) {
                var row = round.of(
                        service,
                        last -> last.slots() == state.slots(id) && last.own() == labels.hasOwn(service),
                        () -> row(state, service, labels));
                desired.add(row.desired(), row.labels());
                running.add(row.running(), row.labels());
                row.update().ifPresent(update -> updates.add(1, update));
            }
        });
    }

    private static Row row(ClusterState state, Service service, ServiceLabels labels) {
        var counts = Counts.of(state, service);
        var stack = labels.stack(service);
        var name = labels.name(service);
        return new Row(
                state.slots(service.getId()),
                labels.hasOwn(service),
                REPLICA_LABELS.with(stack, name, Replicas.mode(service.getSpec())),
                (double) desired(service.getSpec(), counts),
                (double) counts.getRunning(),
                Optional.of(service.getUpdateStatus().getState())
                        .filter(update ->
                                update != UpdateStatus.State.UNKNOWN && update != UpdateStatus.State.UNRECOGNIZED)
                        .map(update -> UPDATE_LABELS.with(stack, name, LetterCase.lower(update.name()))));
    }

    private static long desired(ServiceSpec spec, ServiceCounts counts) {
        long desired = counts.getDesired();
        if (spec.hasReplicatedJob()) {
            long total = Replicas.totalCompletions(spec.getReplicatedJob());
            return Math.min(desired, Math.max(0, total - counts.getCompleted()));
        }
        return desired;
    }

    private void addWaiting(ClusterState state, Families to) {
        var counts = new EnumMap<WaitingReason, Integer>(WaitingReason.class);

        var round = waiting.next();
        for (var group : state.taskQueries().waitingTasks().values()) {
            for (var reason : round.of(group, _ -> true, () -> reasons(group.values()))) {
                counts.merge(reason, 1, Integer::sum);
            }
        }
        var family = to.gauge("muster_scheduler_waiting_tasks", "Tasks for which there is no node", "reason");
        for (var reason : WaitingReason.values()) {
            family.add(counts.getOrDefault(reason, 0), LetterCase.lower(reason.name()));
        }
    }

    private static List<WaitingReason> reasons(Collection<Task> tasks) {
        return tasks.stream()
                .map(task -> Explained.of(task).code())
                .filter(code -> code != Code.NONE)
                .map(WaitingReason::of)
                .toList();
    }
}
