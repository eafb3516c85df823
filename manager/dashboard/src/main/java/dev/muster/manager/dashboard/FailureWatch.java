package dev.muster.manager.dashboard;

import dev.muster.api.Kind;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.dashboard.view.Failures;
import dev.muster.manager.monitoring.health.ExitTexts;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Counts for each service how often its tasks failed in the last hour. The state keeps only the last few tasks of each
 * slot, so failures are counted as they happen. Failures from before the start are counted if the state still has them.
 * One virtual thread counts, any thread may read.
 */
public final class FailureWatch implements AutoCloseable {
    private static final int MINUTES = 60;

    /** The maximum backlog of state changes. Beyond it, a failure is missed if its task is deleted immediately. */
    private static final int MAX_STEPS = 256;

    private final ClusterStates.Subscription updates;
    private final InstantSource clock;
    private final Thread thread;
    private final Map<String, Hour> services = new HashMap<>();

    public FailureWatch(ClusterStates states, InstantSource clock) {
        this.updates = states.subscribe(MAX_STEPS);
        this.clock = clock;
        this.thread = Thread.ofVirtual().name("failure-watch").unstarted(this::run);
        begin(updates.seen());
    }

    public void start() {
        thread.start();
    }

    /** The failures of one service: a count for each minute, in a ring buffer. */
    private static final class Hour {
        private final int[] minutes = new int[MINUTES];
        private long latest;
        private Instant last = Instant.EPOCH;
        private String reason = "";

        void add(Instant at, String why) {
            forget(minute(at));
            if (minute(at) > latest - MINUTES) {
                minutes[(int) (minute(at) % MINUTES)]++;
            }
            if (!at.isBefore(last)) {
                last = at;
                reason = why;
            }
        }

        /** Drops counts that are older than an hour. */
        void forget(long now) {
            for (long minute = Math.max(latest + 1, now - MINUTES + 1); minute <= now; minute++) {
                minutes[(int) (minute % MINUTES)] = 0;
            }
            latest = Math.max(latest, now);
        }

        int count() {
            return Arrays.stream(minutes).sum();
        }
    }

    private static long minute(Instant at) {
        return at.getEpochSecond() / 60;
    }

    private void begin(ClusterState state) {
        ended(state)
                .filter(task -> ExitTexts.isFailure(state, task))
                .forEach(task ->
                        note(state, task, Timestamps.instant(task.getStatus().getTimestamp())));
    }

    /** The tasks that may have failed. */
    private static Stream<Task> ended(ClusterState state) {
        return Stream.of(TaskState.TASK_FAILED, TaskState.TASK_REJECTED, TaskState.TASK_COMPLETE)
                .flatMap(end -> state.taskQueries().tasksObserved(end).stream());
    }

    private void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                updates.await(Duration.ofMinutes(1)).ifPresent(this::count);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Counts the failures between two states. */
    private void count(ClusterStates.Update update) {
        ClusterState after = update.after();
        var tasks = update.touched().everything()
                ? ended(after).map(Task::getId).toList()
                : update.touched().ids(Kind.KIND_TASK);
        for (String id : tasks) {
            var failed = after.task(id).filter(task -> ExitTexts.isFailure(after, task));
            if (failed.isPresent()
                    && update.before().task(id).filter(TaskStates::ended).isEmpty()) {
                note(after, failed.get(), clock.instant());
            }
        }
    }

    private synchronized void note(ClusterState state, Task task, Instant at) {
        services.computeIfAbsent(task.getServiceId(), _ -> new Hour()).add(at, ExitTexts.brief(state, task));
    }

    /** The failures by service id; services without failures are left out. */
    public synchronized Map<String, Failures> lastHour() {
        long now = minute(clock.instant());
        Map<String, Failures> failures = new HashMap<>();
        services.values().forEach(hour -> hour.forget(now));
        services.values().removeIf(hour -> hour.count() == 0);
        services.forEach((id, hour) -> failures.put(id, new Failures(hour.count(), hour.last, hour.reason)));
        return failures;
    }

    @Override
    public void close() {
        thread.interrupt();
        updates.close();
    }
}
