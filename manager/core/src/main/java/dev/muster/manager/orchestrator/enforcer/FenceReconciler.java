package dev.muster.manager.orchestrator.enforcer;

import dev.muster.api.Kind;
import dev.muster.api.Task;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.Fences;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import java.time.Instant;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Sets the {@link Fences} of tasks whose slots start empty, or that have lost the label for failovers. */
public final class FenceReconciler implements ControlLoop {
    @Override
    public String name() {
        return "fences";
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        return Decision.propose(candidates(state, touched)
                .filter(task -> Fences.isDue(state, task))
                .map(task -> new ChangeSetBuilder(now, name())
                        .update(Fences.fenced(state, task, now))
                        .build())
                .toList());
    }

    private static Stream<Task> candidates(ClusterState state, Touched touched) {
        // A service's new labels may let it start empty.
        boolean all = touched.ids(Kind.KIND_SERVICE).stream()
                .flatMap(id -> state.service(id).stream())
                .anyMatch(service -> HomeVolumes.hasLocal(service));
        var withMounts = (all ? state.nodes().keySet() : touched.nodes())
                .stream()
                        .filter(id -> NodeEligibility.isDown(state.node(id)))
                        .flatMap(id -> state.taskQueries().tasksThatLeft(id).stream());
        return Stream.concat(withMounts, state.taskQueries().leasedTasks().stream())
                .distinct();
    }
}
