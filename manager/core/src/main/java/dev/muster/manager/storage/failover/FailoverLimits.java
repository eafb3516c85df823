package dev.muster.manager.storage.failover;

import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.api.StorageOperation;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.service.placement.HostAnswers;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.Fences;
import dev.muster.manager.service.volume.Leases;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.storage.Operations;
import dev.muster.manager.storage.VolumeGroup;
import dev.muster.manager.text.Words;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What keeps a failover from coming too early, too often, or together with many others. Pure. */
record FailoverLimits(ClusterState state, Instant now) {
    /** After the 15 s until a node is down and the 20 s of a fence, a task has a quarter of a minute to start. */
    private static final Duration SILENT_HOST = Duration.ofSeconds(10);

    /** A host that runs may still serve, and its daemon may return. */
    private static final Duration RUNNING_HOST = Duration.ofMinutes(3);

    private static final Duration PAUSE = Duration.ofHours(1);
    private static final Duration STALLED = Duration.ofMinutes(1);
    private static final Duration RETRY = Duration.ofSeconds(20);

    /** When the wait for a home that is down ends. */
    Optional<Instant> beginning(String home) {
        return state.node(home)
                .filter(node -> NodeEligibility.isDown(Optional.of(node)))
                .map(Node::getStatus)
                .map(status -> {
                    var answers = HostAnswers.of(state, home);
                    boolean silent = !answers.isAlive()
                            && !answers.pending()
                            && !answers.unanswered().isEmpty();
                    // An expected host has had its three minutes from an earlier moment.
                    var wait = silent || status.hasExpectedUntil() ? SILENT_HOST : RUNNING_HOST;
                    return Collections.max(List.of(
                            Timestamps.instant(status.getSince()).plus(wait),
                            Timestamps.instant(status.getExpectedUntil())));
                });
    }

    Optional<String> tooSoon(Service service, long slot) {
        return service.getFailoversList().stream()
                .filter(last -> last.getSlot() == slot
                        && Duration.between(Timestamps.instant(last.getAt()), now)
                                        .abs()
                                        .compareTo(PAUSE)
                                < 0)
                .findFirst()
                .map(last -> "it has failed over at " + StorageOperations.time(last.getAt())
                        + ", and does so at most once an hour");
    }

    /** What the task's fence waits for, if that takes far longer than it should. */
    Optional<String> stalled(Task task) {
        if (!task.hasFence()
                || Timestamps.instant(task.getFence().getSince()).plus(STALLED).isAfter(now)) {
            return Optional.empty();
        }
        if (!Fences.isPending(task)) {
            if (!Leases.blocksSlot(state, task)) {
                return Optional.empty();
            }
            return Optional.of("its cluster volume is not detached from " + NodeName.of(state, task.getNodeId())
                    + " yet: see `muster volume ls --cluster`");
        }
        var names = Leases.unconfirmed(state, task).stream()
                .map(id -> NodeName.of(state, id))
                .toList();
        if (names.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("it waits for " + Words.few(names)
                + " to confirm the end of the task's lease: see the daemon's log there");
    }

    /** If much fails at once, the cause is probably not the hosts. */
    Optional<String> widerFailure(String home) {
        long absent = nodesWith(home, status -> status != NodeState.NODE_READY);
        // A crowd is marked as down only gradually.
        long down = absent >= NodeEligibility.CROWD ? absent : nodesWith(home, NodeState.NODE_DOWN::equals);
        if (2 * down >= state.nodes().size()) {
            return Optional.of("with " + NodeName.of(state, home) + ", " + down + " of the "
                    + state.nodes().size()
                    + " nodes are down, and it must be fewer than half: remove those that are gone for good");
        }
        return Stream.concat(
                        Operations.active(state).stream()
                                .filter(one -> one.hasMaxLoss()
                                        && one.getStep() != StorageOperation.Step.STARTING
                                        && !NodeEligibility.unreachable(state.node(one.getTo())))
                                .map(StorageOperation::getFrom),
                        state.taskQueries().fencedTasks().stream()
                                .filter(task -> task.getFence().getAutomatic()
                                        && Fences.isPending(task)
                                        && stalled(task).isEmpty())
                                .map(Task::getNodeId))
                .filter(other -> !other.equals(home) && NodeEligibility.isDown(state.node(home)))
                .findFirst()
                .map(other -> "the failover from " + NodeName.of(state, other) + " comes first");
    }

    private long nodesWith(String home, Predicate<NodeState> status) {
        return state.nodes().values().stream()
                .filter(node -> node.getId().equals(home)
                        || status.test(node.getStatus().getState()))
                .count();
    }

    Optional<String> cancelled(VolumeGroup group, String home) {
        return attempts(group, home)
                .filter(one -> one.getReason().getCode() == Code.ON_REQUEST)
                .findFirst()
                .map(_ -> "its failover was cancelled");
    }

    Optional<String> failedAttempt(VolumeGroup group, String home) {
        return attempts(group, home)
                .filter(one -> Timestamps.instant(one.getStepAt()).plus(RETRY).isAfter(now))
                .findFirst()
                .map(one -> "the last attempt has failed, and is repeated: " + one.getError());
    }

    /** The failovers of these volumes that have failed since their home has been down. */
    private Stream<StorageOperation> attempts(VolumeGroup group, String home) {
        var since = state.node(home)
                .filter(node -> NodeEligibility.isDown(Optional.of(node)))
                .map(node -> Timestamps.instant(node.getStatus().getSince()));
        return state.operations().values().stream()
                .filter(one -> one.hasMaxLoss()
                        && one.getStep() == StorageOperation.Step.FAILED
                        && one.getFrom().equals(home))
                .filter(one -> since.filter(Timestamps.instant(one.getStepAt())::isAfter)
                        .isPresent())
                .filter(one -> StorageOperations.names(one).stream().anyMatch(group.names()::contains));
    }
}
