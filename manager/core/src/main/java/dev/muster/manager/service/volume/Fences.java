package dev.muster.manager.service.volume;

import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import dev.muster.api.Task;
import dev.muster.api.TaskFence;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.text.Words;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A task whose data is replaced while its node is down or failing may not stop. It is fenced: the other nodes refuse its traffic before
 * its successor starts, and until it has ended. Pure.
 */
public final class Fences {
    private Fences() {}

    /** The task with a fence, if it may still run on a node that cannot stop it. */
    public static Task fenced(ClusterState state, Task task, Instant now) {
        if (!canFence(state, task)) {
            return task;
        }
        var pending = task.toBuilder()
                .setFence(TaskFence.newBuilder().setSince(Timestamps.of(now)).setNumber(state.version()))
                .build();
        return isOnOverlay(task) || Leases.canEnd(state, task) || FenceGaps.mayServeAddress(state, pending)
                ? pending
                : confirmed(pending, now);
    }

    /** The same for a failover. Nobody has checked the host, so the fence is pending until the task's lease has ended. */
    public static Task revoked(ClusterState state, Task task, Instant now) {
        if (task.hasFence() || !Leases.canEnd(state, task)) {
            return fenced(state, task, now);
        }
        var next = fenced(state, task, now).toBuilder();
        next.getFenceBuilder().setAutomatic(true);
        return next.build();
    }

    static boolean isOnOverlay(Task task) {
        return task.getNetworksList().stream()
                .anyMatch(network -> !network.getAddress().isEmpty());
    }

    /** The same, and it asks for a new task unless this one was told to stop. */
    public static Task replaced(ClusterState state, Task task, Instant now) {
        return fenced(state, leaving(task), now);
    }

    /** Only asks for the new task. */
    public static Task leaving(Task task) {
        return TaskStates.stopRequested(task)
                ? task
                : task.toBuilder().setReplaceRequested(true).build();
    }

    /** Why the task's node may be unable to stop it, although it is up. */
    public static Optional<String> nodeFailure(ClusterState state, Task task) {
        return FailingNodes.obstacle(
                state,
                task.getNodeId(),
                VolumeRecords.names(state.revision(task), task.getSlot()).toList());
    }

    public static boolean mayNotStop(ClusterState state, Task task) {
        return NodeEligibility.isDown(state.node(task.getNodeId()))
                || nodeFailure(state, task).isPresent();
    }

    /** Whether nothing waits for the task's end any more: its node is lost, or it is fenced on a failing one. */
    public static boolean isAbandoned(ClusterState state, Task task) {
        return NodeEligibility.unreachable(state.node(task.getNodeId()))
                || (task.hasFence() && !isPending(task) && mayNotStop(state, task));
    }

    private static boolean canFence(ClusterState state, Task task) {
        return !task.hasFence() && TaskStates.holds(task) && mayNotStop(state, task);
    }

    public static Task confirmed(Task task, Instant now) {
        var fence = task.getFence().toBuilder().setState(TaskFence.State.CONFIRMED);
        return task.toBuilder()
                .setFence(fence.setConfirmedAt(Timestamps.of(now)))
                .build();
    }

    public static Task overdue(Task task) {
        return task.toBuilder()
                .setFence(task.getFence().toBuilder().setState(TaskFence.State.OVERDUE))
                .build();
    }

    /** Whether its successor has to wait for the other nodes. */
    public static boolean isPending(Task task) {
        return task.hasFence() && task.getFence().getState() == TaskFence.State.PENDING && !TaskStates.ended(task);
    }

    /**
     * Whether the task needs a fence that no command sets: it is the only writer of a volume, and its slot may start empty.
     * Or it has lost the label for failovers while its node was down, and still has its lease.
     */
    public static boolean isDue(ClusterState state, Task task) {
        if (task.getDesiredState() != TaskState.TASK_SHUTDOWN
                || Leases.protects(state, task)
                || !SingleWriters.shared(state, task).isEmpty()
                || task.getSlot() == 0
                || TaskStates.extra(task)
                || !NodeEligibility.isDown(state.node(task.getNodeId()))
                || !canFence(state, task)
                || !(VolumeHolder.holdsAny(state, task) || Leases.canEnd(state, task))) {
            return false;
        }
        var service = state.service(task.getServiceId()).orElseThrow();
        var current = state.revision(service.getId(), service.getRevision()).orElseThrow();
        var awaited = HomeVolumes.exclusive(service.getSpec(), current, task.getSlot());
        return !service.hasStopped()
                && (HomeVolumes.hasLocal(current) || Leases.canEnd(state, task))
                && VolumeRecords.names(state.revision(task), task.getSlot()).noneMatch(awaited::contains);
    }

    /** Why a task is not placed yet. */
    public static Optional<Explained> obstacle(ClusterState state, Task task) {
        var blocker = Leases.blocker(state, task);
        if (blocker.isPresent() && task.getDesiredState() != TaskState.TASK_READY) {
            return Optional.of(Explained.of(
                    Code.VOLUME_HELD,
                    "waiting for the old task on "
                            + NodeName.of(state, blocker.get().getNodeId()) + " to end or to be frozen"));
        }
        if (state.revision(task).getTask().getContainer().getMountsCount() == 0
                && state.taskQueries().leasedTasks().isEmpty()) {
            return Optional.empty();
        }
        for (var old : state.tasksBySlot(task.getServiceId(), task.getSlot())) {
            if (isPending(old) || isDue(state, old)) {
                return Optional.of(Explained.of(Code.VOLUME_HELD, "waiting for the " + title(state, old.getNodeId())));
            }
        }
        return Optional.empty();
    }

    /** Follows "waiting for the". */
    public static String title(ClusterState state, String nodeId) {
        return "other nodes to refuse the old task on " + NodeName.of(state, nodeId);
    }

    /** Why clients may still reach the task through other nodes, now that its successor starts. */
    public static Optional<String> warning(ClusterState state, Task task) {
        var gap = FenceGaps.warning(state, List.of(task));
        if (gap.isEmpty() && task.getFence().getState() == TaskFence.State.OVERDUE) {
            gap = Optional.of("not all nodes have confirmed that they refuse the old task");
        }
        if (gap.isEmpty() || isFrozen(state, task)) {
            return Optional.empty();
        }
        return Optional.of(gap.get() + ": make sure that " + NodeName.of(state, task.getNodeId())
                + " is switched off, unless it is connected again");
    }

    /** Whether its lease has ended. A witness that restarts takes its confirmation back for a while, but the fence keeps it. */
    public static boolean isFrozen(ClusterState state, Task task) {
        return (task.getFence().getAutomatic() && !isPending(task)) || Leases.hasEnded(state, task);
    }

    /** The fenced tasks of a node that may run beside their successors. */
    public static List<Task> mayRun(ClusterState state, String nodeId) {
        return fencedOn(state, nodeId)
                .filter(task -> !task.getFence().getAutomatic() && !isFrozen(state, task))
                .toList();
    }

    private static Stream<Task> fencedOn(ClusterState state, String nodeId) {
        return state.taskQueries().fencedTasks().stream()
                .filter(task -> task.getNodeId().equals(nodeId));
    }

    /** Sentences about the fenced tasks of a node that have not ended. Empty if there are none. */
    public static String describe(ClusterState state, String nodeId) {
        var frozen =
                fencedOn(state, nodeId).filter(task -> isFrozen(state, task)).toList();
        var text = frozen.isEmpty()
                ? ""
                : "The old task of " + services(frozen) + " is frozen or dead, and is killed when the node returns. ";
        return (text + describeRunning(state, mayRun(state, nodeId))).strip();
    }

    private static String describeRunning(ClusterState state, List<Task> fenced) {
        if (fenced.isEmpty()) {
            return "";
        }
        boolean confirmed = fenced.stream().allMatch(task -> task.getFence().getState() == TaskFence.State.CONFIRMED);
        return "A replaced task of " + services(fenced)
                + " may still run there, so make sure that the host is switched off. "
                + (confirmed
                        ? "The connected nodes refuse its overlay traffic."
                        : "Not all nodes have confirmed that they refuse its traffic.")
                + FenceGaps.warning(state, fenced)
                        .map(gap -> " " + Words.sentence(gap))
                        .orElse("");
    }

    /** The names of the tasks' services, for users. */
    public static String services(Collection<Task> tasks) {
        return Words.few(
                tasks.stream().map(Task::getServiceName).distinct().sorted().toList());
    }
}
