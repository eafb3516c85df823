package dev.muster.manager.orchestrator.update;

import dev.muster.api.CanaryCounts;
import dev.muster.api.ChangeSet;
import dev.muster.api.Kind;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.service.Canaries;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.orchestrator.slot.PassLimit;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Runs the part of an update that comes before the rolling one: {@link CanaryRun} while a revision is on trial, and
 * {@link CanarySwitch} afterwards. Canaries and standby tasks are outside the slots, so no other loop acts on them.
 */
public final class CanaryReconciler implements ControlLoop {
    static final String NAME = "canary";

    private final Function<Service, CanaryCounts> counts;

    /** @param counts the requests of a service's trial, as far as this leader has seen them */
    public CanaryReconciler(Function<Service, CanaryCounts> counts) {
        this.counts = counts;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        var limit = new PassLimit(state, now);
        var changeSets = new ArrayList<ChangeSet>();
        var wakeups = new HashMap<String, Instant>();
        for (var service : services(state, touched)) {
            if (service.getPendingDelete()
                    || (!service.hasCanary()
                            && state.taskQueries().extraTasks(service.getId()).isEmpty())) {
                continue;
            }
            var decision = Canaries.isOpen(service) && !service.hasStopped()
                    ? new CanaryRun(state, service, counts.apply(service), now).advance(limit, random)
                    : new CanarySwitch(state, service, now).advance();
            changeSets.addAll(decision.changeSets());
            decision.nextWakeup().ifPresent(at -> wakeups.put(service.getId(), at));
        }
        return limit.decided(new Decision(changeSets, Optional.empty(), wakeups));
    }

    private static Collection<Service> services(ClusterState state, Touched touched) {
        if (touched.everything()) {
            return state.services().values();
        }
        var onNodes = touched.ids(Kind.KIND_NODE).stream()
                .filter(node -> NodeEligibility.evicts(state.node(node)))
                .flatMap(node -> state.tasksByNode(node).values().stream())
                .filter(TaskStates::extra)
                .map(Task::getServiceId);
        return Stream.concat(touched.services().stream(), onNodes)
                .distinct()
                .flatMap(id -> state.service(id).stream())
                .toList();
    }
}
