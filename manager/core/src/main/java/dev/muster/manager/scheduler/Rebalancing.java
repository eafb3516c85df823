package dev.muster.manager.scheduler;

import dev.muster.api.AuditText;
import dev.muster.api.Durations;
import dev.muster.api.Node;
import dev.muster.api.RebalanceStatus;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.TaskTimes;
import dev.muster.host.DurationText;
import dev.muster.manager.service.fit.Candidates;
import dev.muster.manager.service.placement.RebalanceRule;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One step in the rebalancing of a service. Tasks move in batches of its update parallelism, with its update delay
 * between them. The first new task that fails ends it, and old tasks that still run then stay. One thread, one pass.
 */
final class Rebalancing {
    /** How long a node has to be ready before tasks move there unasked: it may be about to restart again. */
    static final Duration SETTLING = Duration.ofMinutes(5);

    /** Less than the ten minutes after which the loop {@code move} stops a task whose successor does not run. */
    private static final Duration BATCH_TIMEOUT = Duration.ofMinutes(9);

    /** Each move of a batch reads all nodes. */
    private static final int MAX_BATCH = 100;

    private final ClusterState state;
    private final Service service;
    private final Candidates candidates;
    private final ChangeSetBuilder changes;
    private final Instant now;
    private final RebalanceStatus.Builder status;

    Rebalancing(ClusterState state, Service service, Candidates candidates, ChangeSetBuilder changes) {
        this.state = state;
        this.service = service;
        this.candidates = candidates;
        this.changes = changes;
        this.now = changes.at();
        this.status = RebalanceRule.isOpen(service)
                ? service.getRebalance().toBuilder()
                : RebalanceRule.begin(now).setAutomatic(true);
    }

    static Instant settledAt(Node node) {
        return Timestamps.instant(node.getStatus().getSince()).plus(SETTLING);
    }

    /** Returns the time of the next step, if it only waits. */
    Optional<Instant> step() {
        var batchAt = Timestamps.instant(status.getBatchAt());
        var failure = RebalanceRule.obstacle(service).or(this::failure);
        if (failure.isPresent()) {
            end(failure.get());
        } else if (!RebalanceRule.isSteady(state, service)) {
            if (now.isBefore(batchAt.plus(BATCH_TIMEOUT))) {
                return Optional.of(batchAt.plus(BATCH_TIMEOUT));
            }
            end("not all tasks run after " + DurationText.exact(BATCH_TIMEOUT));
        } else if (status.getMovesCount() > 0) {
            endBatch();
        } else {
            var moves = new Imbalance(state, service, candidates, this::isTarget).moves(parallelism());
            if (moves.isEmpty()) {
                end("");
            } else if (now.isBefore(batchAt)) {
                return Optional.of(batchAt);
            } else {
                beginBatch(moves);
            }
        }
        return Optional.empty();
    }

    /** After a failure, only a node that has become ready since then causes another attempt. */
    private boolean isTarget(Node node) {
        var last = service.getRebalance();
        boolean tried = !last.getErr().isEmpty() && !settledAt(node).isAfter(Timestamps.instant(last.getEndedAt()));
        return !status.getAutomatic() || (!settledAt(node).isAfter(now) && !tried);
    }

    private int parallelism() {
        long wanted =
                service.getSpec().hasUpdate() ? service.getSpec().getUpdate().getParallelism() : 1;
        return wanted <= 0 ? MAX_BATCH : (int) Math.min(wanted, MAX_BATCH);
    }

    private Optional<String> failure() {
        if (!RebalanceRule.isOpen(service)) {
            return Optional.empty();
        }
        var started = Timestamps.instant(status.getStartedAt());
        return state.tasksByService(service.getId()).stream()
                .filter(task -> !TaskTimes.created(task).isBefore(started))
                .filter(Rebalancing::hasFailed)
                .findFirst()
                .map(task -> "the new task of slot " + task.getSlot() + " does not run: "
                        + task.getStatus().getErr().lines().findFirst().orElse("it has failed"));
    }

    private static boolean hasFailed(Task task) {
        return TaskStates.failed(task)
                || (!TaskStates.reached(task, TaskState.TASK_ASSIGNED)
                        && !task.getStatus().getErr().isEmpty());
    }

    private void beginBatch(List<Task> moves) {
        var words = new ArrayList<String>();
        for (var task : moves) {
            changes.update(task);
            status.putMoves(task.getSlot(), task.getMoveTo());
            words.add("slot " + task.getSlot() + " from " + NodeName.of(state, task.getNodeId()) + " to "
                    + NodeName.of(state, task.getMoveTo()));
        }
        changes.automatic("Rebalance", service, "tasks are spread unevenly: " + String.join(", ", words));
        status.setBatchAt(Timestamps.of(now));
        store();
    }

    /** A task that has gone elsewhere would be chosen again and again. */
    private void endBatch() {
        var astray = RebalanceRule.wanted(state, service)
                .filter(task -> !status.getMovesOrDefault(task.getSlot(), task.getNodeId())
                        .equals(task.getNodeId()))
                .toList();
        status.setMoved(status.getMoved() + status.getMovesCount() - astray.size());
        if (astray.isEmpty()) {
            var delay = Durations.duration(service.getSpec().getUpdate().getDelay());
            status.clearMoves().setBatchAt(Timestamps.of(now.plus(delay)));
            store();
        } else {
            long slot = astray.getFirst().getSlot();
            end(NodeName.of(state, status.getMovesOrThrow(slot)) + " did not get the task of slot " + slot);
        }
    }

    private void end(String error) {
        if (!RebalanceRule.isOpen(service)) {
            return;
        }
        RebalanceRule.wanted(state, service)
                .filter(task -> !task.getMoveTo().isEmpty())
                .forEach(task -> changes.update(task.toBuilder().clearMoveTo().build()));
        if (!error.isEmpty()) {
            changes.automatic("Rebalance", service, "ended early: " + error);
        }
        status.clearMoves().setEndedAt(Timestamps.of(now)).setErr(AuditText.shortened(error));
        store();
    }

    private void store() {
        changes.update(service.toBuilder().setRebalance(status).build());
    }
}
