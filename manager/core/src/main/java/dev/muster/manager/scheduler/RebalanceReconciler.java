package dev.muster.manager.scheduler;

import dev.muster.api.ChangeSet;
import dev.muster.api.Kind;
import dev.muster.api.Service;
import dev.muster.api.label.PlacementLabels;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.service.fit.Candidates;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.placement.RebalanceRule;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Rebalances the services for which a user has asked, and those with the label {@code muster.rebalance}. It only chooses
 * tasks and their new nodes; the loop {@code move} replaces them. See {@link Rebalancing}.
 */
final class RebalanceReconciler implements ControlLoop {
    /** Nodes that become ready within this time share one pass. */
    private static final Duration BETWEEN_PASSES = Duration.ofSeconds(10);

    @Override
    public String name() {
        return "rebalance";
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        var changeSets = new ArrayList<ChangeSet>();
        var wakeups = new HashMap<String, Instant>();
        var candidates = new Candidates(state);
        boolean readsNodes = false;
        for (var id : touched.everything() ? state.services().keySet() : touched.services()) {
            var service =
                    state.service(id).filter(found -> !found.getPendingDelete()).orElse(null);
            if (service != null && (RebalanceRule.isOpen(service) || mayBegin(state, service))) {
                var changes = new ChangeSetBuilder(now, name());
                new Rebalancing(state, service, candidates, changes).step().ifPresent(at -> wakeups.put(id, at));
                changeSets.add(changes.build());
                readsNodes |= !RebalanceRule.isOpen(service);
            }
        }
        var decision = new Decision(changeSets, readsNodes ? nextSettled(state, now) : Optional.empty(), wakeups);
        boolean newRoom = touched.ids(Kind.KIND_NODE).stream()
                .filter(id -> touched.roomierNodes().contains(id))
                .anyMatch(
                        id -> state.node(id).filter(NodeEligibility::takesTasks).isPresent());
        return newRoom ? decision.orWakeAt(now.plus(Rebalancing.SETTLING)) : decision;
    }

    private static boolean mayBegin(ClusterState state, Service service) {
        return PlacementLabels.REBALANCE.of(service.getSpec()).orElse(false)
                && RebalanceRule.refusal(state, service).isEmpty();
    }

    private static Optional<Instant> nextSettled(ClusterState state, Instant now) {
        return state.nodes().values().stream()
                .filter(NodeEligibility::takesTasks)
                .map(Rebalancing::settledAt)
                .filter(now::isBefore)
                .min(Comparator.naturalOrder())
                .map(at -> Collections.max(List.of(at, now.plus(BETWEEN_PASSES))));
    }
}
