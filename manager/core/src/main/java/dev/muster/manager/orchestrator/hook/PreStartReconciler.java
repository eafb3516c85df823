package dev.muster.manager.orchestrator.hook;

import dev.muster.api.Kind;
import dev.muster.api.Service;
import dev.muster.api.service.Hooks;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.service.dependency.Dependencies;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import java.time.Instant;
import java.util.List;
import java.util.random.RandomGenerator;

/** Finds the services whose pre_start may have something to do, and leaves each to a {@link PreStartRun}. */
public final class PreStartReconciler implements ControlLoop {
    @Override
    public String name() {
        return PreStartRun.ORIGIN;
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        var decision = Decision.NOTHING;
        for (var service : touched.everything() ? state.services().values() : candidates(state, touched)) {
            if (!service.getPendingDelete()
                    && (service.hasPreStart()
                            || !state.taskQueries().extraTasks(service.getId()).isEmpty())) {
                decision = decision.and(new PreStartRun(state, service, now, random).advance());
            }
        }
        return decision;
    }

    private static List<Service> candidates(ClusterState state, Touched touched) {
        var ids = Dependencies.dependents(state, touched);
        ids.addAll(touched.services());
        touched.ids(Kind.KIND_NODE).stream()
                .filter(node -> NodeEligibility.unreachable(state.node(node)))
                .flatMap(node -> state.tasksByNode(node).values().stream())
                .filter(Hooks::isPreStart)
                .forEach(task -> ids.add(task.getServiceId()));
        return ids.stream().flatMap(id -> state.service(id).stream()).toList();
    }
}
