package dev.muster.worker.agent;

import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStates;
import dev.muster.api.TaskStatus;
import dev.muster.api.UpdateTaskStatusRequest;
import dev.muster.worker.lock.StateLock;
import java.time.Duration;
import java.util.ArrayList;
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
     * The delay for intermediate states, which nothing waits for; users still see them, only later. It is longer than
     * most starts take, so managers get one update per start.
     */
    static final Duration INTERMEDIATE_DELAY = Duration.ofMillis(500);

    /** How long other states wait for the tasks that are still on their way, so that many starts share one commit. */
    static final Duration BATCH_DELAY = Duration.ofMillis(100);

    private final StateLock lock = new StateLock();
    private final Map<String, Waiting> pending = new LinkedHashMap<>();
    private final LongSupplier nanoTime;

    /** When the next batch is due, if there is one. The first status that is due takes all others along. */
    private long due;

    private record Waiting(TaskStatus status, boolean intermediate, long dueNanos) {}

    /** @param nanoTime the clock for the delay of intermediate states */
    StatusOutbox(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    void offer(Task task, TaskStatus status) {
        try (var _ = lock.hold()) {
            boolean intermediate = isIntermediate(task, status);
            long deadline = nanoTime.getAsLong() + (intermediate ? INTERMEDIATE_DELAY : BATCH_DELAY).toNanos();
            due = pending.isEmpty() ? deadline : earlier(due, deadline);
            // A task that is already waiting keeps its place.
            pending.put(task.getId(), new Waiting(status, intermediate, deadline));
            lock.signalAll();
        }
    }

    /** Blocks until there are statuses to send. They stay in the outbox until {@link #sent}. */
    List<UpdateTaskStatusRequest.Update> next() throws InterruptedException {
        try (var _ = lock.holdInterruptibly()) {
            while (pending.isEmpty() || !isDue()) {
                if (pending.isEmpty()) {
                    lock.await(() -> !pending.isEmpty());
                } else {
                    lock.awaitSignal(Duration.ofNanos(due - nanoTime.getAsLong()));
                }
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

    private boolean isDue() {
        return due - nanoTime.getAsLong() <= 0 || pending.values().stream().noneMatch(Waiting::intermediate);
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
            pending.values().stream()
                    .map(Waiting::dueNanos)
                    .reduce(StatusOutbox::earlier)
                    .ifPresent(earliest -> due = earliest);
        }
    }

    /** The managers have no such task any more. */
    void forget(String taskId) {
        try (var _ = lock.hold()) {
            pending.remove(taskId);
        }
    }

    int size() {
        return lock.read(() -> pending.size());
    }
}
