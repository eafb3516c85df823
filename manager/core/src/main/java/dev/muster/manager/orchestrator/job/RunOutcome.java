package dev.muster.manager.orchestrator.job;

import dev.muster.api.Availability;
import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.orchestrator.slot.GlobalNodes;
import dev.muster.manager.orchestrator.slot.Mode;
import dev.muster.manager.orchestrator.slot.RestartRule;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.state.object.Slot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * How a job's current iteration has ended. Pure.
 *
 * @param failure empty if it is complete
 * @param failedTask the id of a task that did not complete; may be empty
 * @param at when the last task ended; empty if there was none
 */
record RunOutcome(String failure, String failedTask, Optional<Instant> at) {
    /** Empty while the iteration has tasks, or will get more. */
    static Optional<RunOutcome> of(ClusterState state, Service job) {
        if (Hooks.hasFailed(job) && state.tasksByService(job.getId()).stream().noneMatch(TaskStates::holds)) {
            // Its tasks would wait for ever.
            return Optional.of(new RunOutcome(job.getPreStart().getErr(), "", Optional.empty()));
        }
        var tasks = state.slots(job.getId()).values().stream()
                .flatMap(slot -> JobSlot.ofIteration(job, slot.values()).stream())
                .toList();
        if (tasks.stream().anyMatch(JobSlot::isActive)) {
            return Optional.empty();
        }
        var mode = Mode.of(job);
        var bySlot = tasks.stream().collect(Collectors.groupingBy(mode::slot, TreeMap::new, Collectors.toList()));
        var done = new HashSet<Slot>();
        var failed = new ArrayList<Task>();
        bySlot.forEach((key, found) -> {
            var slot = SlotTasks.of(key, found);
            var progress = JobSlot.of(job, slot);
            if (progress != JobSlot.OPEN) {
                done.add(key);
            }
            // No other node makes up for the task that a global job has lost with its node.
            if (progress == JobSlot.SPENT || (progress == JobSlot.OPEN && mode.perNode())) {
                failed.add(slot.tasks().getLast());
            }
        });
        if (mode.perNode() ? awaitsNode(state, job, done) : done.size() < Replicas.slots(job.getSpec())) {
            return Optional.empty();
        }
        var at =
                tasks.stream().filter(TaskStates::ended).map(RestartRule::ended).max(Comparator.naturalOrder());
        if (failed.isEmpty()) {
            return Optional.of(new RunOutcome(mode.perNode() && done.isEmpty() ? "no node can run it" : "", "", at));
        }
        var count =
                bySlot.size() == 1 ? "" : " (" + failed.size() + " of " + bySlot.size() + " tasks did not complete)";
        return Optional.of(new RunOutcome(
                reason(state, failed.getFirst()) + count, failed.getFirst().getId(), at));
    }

    /** A node that has not found a new leader yet is waited for, until it is ready or down. */
    private static boolean awaitsNode(ClusterState state, Service job, Set<Slot> done) {
        var wanted = GlobalNodes.of(state, job);
        return state.nodes().values().stream()
                .filter(node -> node.getSpec().getAvailability() == Availability.AVAILABILITY_ACTIVE)
                .filter(node -> !NodeEligibility.unreachable(Optional.of(node)) && wanted.contains(node))
                .anyMatch(node -> !done.contains(Slot.global(job.getId(), node.getId())));
    }

    private static String reason(ClusterState state, Task task) {
        var status = task.getStatus();
        var where = "on " + NodeName.of(state, task.getNodeId());
        if (!SlotTasks.endedByItself(task)) {
            return where + ": the task lost its node";
        }
        return Explained.of(status).is(Code.EXITED)
                ? where + " with exit code " + Explained.of(status).subject()
                : where + ": " + status.getErr().lines().findFirst().orElse(TaskStates.display(status.getState()));
    }
}
