package dev.muster.manager.monitoring.metrics;

import dev.muster.api.Kind;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.loop.LeaderTerm;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.metrics.Families;
import dev.muster.metrics.Histograms;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Watches tasks while this manager is the leader: counts their failures by reason, and measures how long they take to
 * start. One thread watches; any thread may read.
 */
public final class TaskWatch {
    /**
     * The number of changes that are still examined one by one if the watcher falls behind: a task may fail and be
     * removed soon after.
     */
    private static final int STEPS = 100;

    private static final Duration IDLE = Duration.ofMinutes(1);

    private final Timer schedulingDelay;

    /** By the service's id. Guarded by this. */
    private final Map<String, Map<FailureReason, Long>> failures = new TreeMap<>();

    public TaskWatch(MeterRegistry meters) {
        this.schedulingDelay = Histograms.DOCKERS.of(
                meters,
                "swarm.dispatcher.scheduling.delay",
                "Scheduling delay is the time a task takes to go from NEW to RUNNING state.");
    }

    /** Follows as long as this leadership lasts. */
    public void begin(LeaderTerm term) {
        var updates = term.own(term.states().subscribe(STEPS));
        term.fork("task-watch", () -> follow(term, updates));
    }

    private void follow(LeaderTerm term, ClusterStates.Subscription updates) {
        try {
            while (!term.isClosed()) {
                updates.await(IDLE).ifPresent(this::see);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Processes one change of the state. A state that is entirely new, as after a start, is skipped: its changes are
     * not recent.
     */
    void see(ClusterStates.Update update) {
        if (update.touched().everything()) {
            return;
        }
        for (var id : update.touched().ids(Kind.KIND_TASK)) {
            update.after().task(id).ifPresent(task -> see(update.before().task(id), task, update.after()));
        }
    }

    private void see(Optional<Task> before, Task after, ClusterState state) {
        boolean ran = before.filter(task -> TaskStates.reached(task, TaskState.TASK_RUNNING))
                .isPresent();
        if (!ran && after.getStatus().getState() == TaskState.TASK_RUNNING) {
            var took = Duration.between(
                    Timestamps.instant(after.getMeta().getCreatedAt()),
                    Timestamps.instant(after.getStatus().getAppliedAt()));
            schedulingDelay.record(took.isNegative() ? Duration.ZERO : took);
        }
        before.flatMap(task -> FailureReason.of(task, after, state)).ifPresent(reason -> failed(after, reason));
    }

    private synchronized void failed(Task task, FailureReason reason) {
        failures.computeIfAbsent(task.getServiceId(), _ -> new EnumMap<>(FailureReason.class))
                .merge(reason, 1L, Long::sum);
    }

    /** Adds the failures since this manager first became the leader. The counts of removed services are dropped. */
    public synchronized void add(ClusterState state, Families to) {
        failures.keySet().removeIf(id -> state.service(id).isEmpty());
        var labels = ServiceLabels.of(state);
        var family =
                to.counter("muster_task_failures_total", "Failed tasks of a service", "stack", "service", "reason");
        failures.forEach((id, reasons) -> state.service(id)
                .ifPresent(service -> reasons.forEach((reason, count) ->
                        family.add(count, labels.stack(service), labels.name(service), reason.label()))));
    }
}
