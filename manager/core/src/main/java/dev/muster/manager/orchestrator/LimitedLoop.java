package dev.muster.manager.orchestrator;

import dev.muster.api.ChangeSet;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.service.disruption.Disruptions;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * A loop whose planned stops obey {@link Disruptions}. A change set that would stop too many replicas is left out, and the
 * loop decides again later. The others require the replicas on which they rely.
 */
record LimitedLoop(ControlLoop loop) implements ControlLoop {
    @Override
    public String name() {
        return loop.name();
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        var decision = loop.decide(state, now, random, touched);
        var disruptions = new Disruptions(state, now);
        var allowed = new ArrayList<ChangeSet>();
        var later = new Decision(List.of(), decision.nextWakeup(), decision.serviceWakeups());
        for (var changeSet : decision.changeSets()) {
            var stopped = stoppedBy(state, changeSet);
            var wait = disruptions.obstacle(stopped);
            if (wait.isPresent()) {
                later = later.orWakeAt(wait.get().recheckAt());
            } else {
                allowed.add(requiring(changeSet, disruptions.stop(stopped), now));
            }
        }
        return Decision.propose(allowed).and(later);
    }

    private static List<Task> stoppedBy(ClusterState state, ChangeSet changeSet) {
        return changeSet.getChangesList().stream()
                .map(change -> change.getObject().getTask())
                .filter(task -> task.getDesiredState() == TaskState.TASK_SHUTDOWN)
                .flatMap(task -> state.task(task.getId()).stream())
                .toList();
    }

    private ChangeSet requiring(ChangeSet changeSet, List<Task> tasks, Instant now) {
        if (tasks.isEmpty()) {
            return changeSet;
        }
        var more = new ChangeSetBuilder(now, name());
        tasks.forEach(more::require);
        return changeSet.toBuilder()
                .addAllRequires(more.build().getRequiresList())
                .build();
    }
}
