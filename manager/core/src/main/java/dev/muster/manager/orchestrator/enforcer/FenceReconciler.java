package dev.muster.manager.orchestrator.enforcer;

import dev.muster.api.Kind;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.FenceGaps;
import dev.muster.manager.service.volume.Fences;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import dev.muster.manager.state.TouchedPart;
import java.time.Duration;
import java.time.Instant;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Sets the {@link Fences} of tasks whose slots start empty, and limits the wait for the nodes' confirmations. */
public final class FenceReconciler implements ControlLoop {
    /** A lost node is down by then. One that cannot apply its tables must not keep a database from starting. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Override
    public String name() {
        return "fences";
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        var changed = new TreeMap<String, Task>();
        candidates(state, touched)
                .filter(task -> Fences.isDue(state, task))
                .forEach(task -> changed.put(task.getId(), Fences.fenced(state, task, now)));
        var deadlines = new TreeSet<Instant>();
        for (var task : state.taskQueries().fencedTasks()) {
            var deadline = deadline(state, task);
            if (Fences.isPending(task) && deadline.isAfter(now)) {
                deadlines.add(deadline);
            } else if (Fences.isPending(task)) {
                changed.put(task.getId(), Fences.overdue(task));
            }
        }
        return new Decision(
                changed.values().stream()
                        .map(task ->
                                new ChangeSetBuilder(now, name()).update(task).build())
                        .toList(),
                deadlines.stream().findFirst());
    }

    /** A candidate that goes down late in the wait still gets its time to give up its floating addresses. */
    private static Instant deadline(ClusterState state, Task task) {
        var timeout = Timestamps.instant(task.getFence().getSince()).plus(TIMEOUT);
        return FenceGaps.addressesReleased(state, task)
                .filter(released -> released.isAfter(timeout) && released.isBefore(timeout.plus(TIMEOUT)))
                .orElse(timeout);
    }

    private static Stream<Task> candidates(ClusterState state, Touched touched) {
        // A service's new labels may let it start empty.
        boolean all = touched.touches(TouchedPart.FEATURE_LEVEL)
                || touched.ids(Kind.KIND_SERVICE).stream()
                        .flatMap(id -> state.service(id).stream())
                        .anyMatch(service ->
                                HomeVolumes.hasLocal(service.getSpec().getTask()));
        return (all ? state.nodes().keySet() : touched.nodes())
                .stream()
                        .filter(id -> NodeEligibility.isDown(state.node(id)))
                        .flatMap(id -> state.taskQueries().tasksThatLeft(id).stream());
    }
}
