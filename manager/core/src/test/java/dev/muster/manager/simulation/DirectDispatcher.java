package dev.muster.manager.simulation;

import dev.muster.api.NodeState;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.service.volume.Fences;
import dev.muster.manager.service.volume.Leases;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.LocalLog;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Connects the agents of all nodes that are ready directly with the log, in the place of a dispatcher. The cluster's state
 * replaces their journals in each pass, so a test can give a task any status, and can set the clock.
 */
final class DirectDispatcher implements SimulatedAgent.Surroundings {
    /** The agents confirm no fence, so the wait for them ends after this time. */
    private static final Duration FENCE_TIMEOUT = Duration.ofSeconds(30);

    private final LocalLog log;
    private final InstantSource clock;
    private final Behaviours behaviours;
    private final Containers containers = new Containers();
    private final Map<String, SimulatedAgent> agents = new HashMap<>();

    /** What is due in this pass, by the id of the task. */
    private final Map<String, Runnable> due = new TreeMap<>();

    private Optional<Instant> nextEvent = Optional.empty();
    private boolean changed;

    DirectDispatcher(LocalLog log, InstantSource clock, Behaviours behaviours) {
        this.log = log;
        this.clock = clock;
        this.behaviours = behaviours;
    }

    SimulatedAgent agent(String nodeId) {
        return agents.computeIfAbsent(nodeId, _ -> new SimulatedAgent(nodeId, behaviours, containers, this));
    }

    /** Lets each task take one step, if that is due. Returns whether anything has changed. */
    boolean pass() {
        var state = log.read();
        due.clear();
        nextEvent = Optional.empty();
        changed = false;
        for (var node : state.nodes().values()) {
            if (node.getStatus().getState() == NodeState.NODE_READY) {
                assign(state, node.getId());
            }
        }
        for (var task : state.taskQueries().fencedTasks()) {
            if (Fences.isPending(task) && (!task.getFence().getAutomatic() || Leases.hasEnded(state, task))) {
                var timeout = Timestamps.instant(task.getFence().getSince()).plus(FENCE_TIMEOUT);
                at(timeout, task.getId(), () -> store("dispatcher", Fences.overdue(task)));
            }
        }
        List.copyOf(due.values()).forEach(Runnable::run);
        return changed;
    }

    /** When the next thing happens if nobody does anything. Holds after a pass that has changed nothing. */
    Optional<Instant> nextEvent() {
        return nextEvent;
    }

    /** The node's agent starts again. */
    void resume(String nodeId) {
        assign(log.read(), nodeId);
        agent(nodeId).resume();
    }

    private void assign(ClusterState state, String nodeId) {
        var open = new ArrayList<SimulatedTask>();
        for (var task : state.tasksByNode(nodeId).values()) {
            if (TaskStates.reached(task, TaskState.TASK_ASSIGNED) && !TaskStates.ended(task)) {
                open.add(new SimulatedTask(task, state.revision(task)));
            }
        }
        agent(nodeId).adopt(open);
    }

    @Override
    public Instant now() {
        return clock.instant();
    }

    @Override
    public void after(SimulatedTask.Step step, Runnable action) {
        at(step.begin().plus(step.takes()), step.taskId(), action);
    }

    private void at(Instant time, String taskId, Runnable action) {
        if (!time.isAfter(now())) {
            due.putIfAbsent(taskId, action);
        } else if (nextEvent.isEmpty() || time.isBefore(nextEvent.get())) {
            nextEvent = Optional.of(time);
        }
    }

    @Override
    public void report(SimulatedTask reported) {
        var task = reported.task().toBuilder();
        task.getStatusBuilder().clearTimestamp().mergeFrom(reported.status()).setAppliedAt(Timestamps.of(now()));
        store("agent", task.build());
    }

    private void store(String writer, Task task) {
        changed |= log.propose(new ChangeSetBuilder(now(), writer).update(task).build())
                .accepted();
    }
}
