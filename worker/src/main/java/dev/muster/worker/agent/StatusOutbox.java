package dev.muster.worker.agent;

import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.api.UpdateTaskStatusRequest;
import dev.muster.api.service.TaskStates;
import dev.muster.host.StateLock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * The statuses that managers have not acknowledged yet. Only the newest per task is kept, so the size is bounded by the
 * number of tasks. Nothing is lost: states only advance, so a newer status includes the older one. An intermediate
 * state waits briefly for the next one; otherwise each start would cost the cluster three commits. Thread-safe.
 */
final class StatusOutbox {
    /** The maximum number of statuses per call. They fit easily into one Raft entry. */
    static final int BATCH = 1000;

    /**
     * The delay for an intermediate state, which nothing waits for; users still see it, only later. It is longer than
     * most steps take, also among dozens of starts, so managers get one update per start.
     */
    static final Duration INTERMEDIATE_DELAY = Duration.ofSeconds(1);

    /** The same once the container exists: other containers resolve its hostname while it is not healthy yet. */
    static final Duration HOSTNAME_DELAY = Duration.ofMillis(500);

    /** How long other states wait for the tasks that are under way, so that many starts or stops share one commit. */
    static final Duration BATCH_DELAY = Duration.ofMillis(100);

    /** A task that is silent for longer waits for a pull, a health check or its grace period, and delays no others. */
    static final Duration UNDER_WAY_LIMIT = Duration.ofSeconds(2);

    private final StateLock lock = new StateLock();
    private final Map<String, Waiting> pending = new LinkedHashMap<>();

    /** The tasks that are starting or stopping, and until when their next status is expected. */
    private final Map<String, Long> underWay = new HashMap<>();

    private final LongSupplier nanoTime;

    private record Waiting(TaskStatus status, long dueNanos) {}

    /** @param nanoTime the clock for the delays */
    StatusOutbox(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    void offer(Task task, TaskStatus status) {
        try (var _ = lock.hold()) {
            long now = nanoTime.getAsLong();
            var delay = BATCH_DELAY;
            if (isIntermediate(task, status)) {
                delay = status.getContainer().getHostname().isEmpty() ? INTERMEDIATE_DELAY : HOSTNAME_DELAY;
                underWay.put(task.getId(), now + UNDER_WAY_LIMIT.toNanos());
            } else {
                underWay.remove(task.getId());
            }
            // A task that is already waiting keeps its place. Only a new state begins a new delay.
            pending.merge(
                    task.getId(),
                    new Waiting(status, now + delay.toNanos()),
                    (old, next) -> old.status().getState() == status.getState()
                            ? new Waiting(status, earlier(old.dueNanos(), next.dueNanos()))
                            : next);
            lock.signalAll();
        }
    }

    /** The task's container is being stopped, so its last status is expected soon. */
    void stopping(String taskId) {
        lock.update(() -> underWay.put(taskId, nanoTime.getAsLong() + UNDER_WAY_LIMIT.toNanos()));
    }

    /** Blocks until there are statuses to send. They stay in the outbox until {@link #sent}. */
    List<UpdateTaskStatusRequest.Update> next() throws InterruptedException {
        try (var _ = lock.holdInterruptibly()) {
            while (true) {
                lock.await(() -> !pending.isEmpty());
                long left = nanosUntilDue();
                if (left <= 0) {
                    break;
                }
                lock.awaitSignal(Duration.ofNanos(left));
            }
            var batch = new ArrayList<UpdateTaskStatusRequest.Update>();
            for (var entry : pending.entrySet()) {
                if (batch.size() == BATCH) {
                    break;
                }
                batch.add(UpdateTaskStatusRequest.Update.newBuilder()
                        .setTaskId(entry.getKey())
                        .setStatus(entry.getValue().status())
                        .build());
            }
            return batch;
        }
    }

    /** The first status that is due takes all others along. All are due when no task is under way. */
    private long nanosUntilDue() {
        long now = nanoTime.getAsLong();
        underWay.values().removeIf(until -> until - now <= 0);
        return underWay.isEmpty()
                ? 0
                : pending.values().stream()
                        .mapToLong(waiting -> waiting.dueNanos() - now)
                        .min()
                        .orElseThrow();
    }

    private static long earlier(long left, long right) {
        return left - right < 0 ? left : right;
    }

    /** Whether the task goes on by itself. One that is desired READY does not: an update waits until it is prepared. */
    private static boolean isIntermediate(Task task, TaskStatus status) {
        var awaited = task.getDesiredState() == TaskState.TASK_READY ? TaskState.TASK_READY : TaskState.TASK_RUNNING;
        return TaskStates.before(status.getState(), awaited);
    }

    /** A manager has accepted the batch. Removes its statuses, unless newer ones have replaced them. */
    void sent(List<UpdateTaskStatusRequest.Update> batch) {
        try (var _ = lock.hold()) {
            for (var update : batch) {
                var waiting = pending.get(update.getTaskId());
                if (waiting != null && waiting.status().equals(update.getStatus())) {
                    pending.remove(update.getTaskId());
                }
            }
        }
    }

    /** The managers have no such task any more. */
    void forget(String taskId) {
        try (var _ = lock.hold()) {
            pending.remove(taskId);
            underWay.remove(taskId);
        }
    }

    int size() {
        return lock.read(() -> pending.size());
    }
}
