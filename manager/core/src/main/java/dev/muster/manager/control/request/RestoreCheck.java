package dev.muster.manager.control.request;

import dev.muster.api.Cluster;
import dev.muster.api.Kind;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.UnconfirmedRestores;
import java.util.List;

/** Refuses the changes that a restored cluster would not carry out yet, so that no command waits in vain. Pure. */
public final class RestoreCheck {
    private static final List<Kind> WAITING = List.of(
            Kind.KIND_SERVICE,
            Kind.KIND_TASK,
            Kind.KIND_NETWORK,
            Kind.KIND_FOLLOWED_STACK,
            Kind.KIND_MIGRATION,
            Kind.KIND_CLUSTER_VOLUME);

    private RestoreCheck() {}

    public static void requireConfirmed(ClusterState state) {
        if (UnconfirmedRestores.isIn(state)) {
            throw ControlFailure.precondition(UnconfirmedRestores.REFUSAL);
        }
    }

    static void check(ClusterState state, ChangeSetBuilder changes) {
        if (!UnconfirmedRestores.isIn(state)) {
            return;
        }
        var after = changes.appliedTo(state);
        if (after.nodes().size() < state.nodes().size()) {
            // The removal of a node changes its tasks and volumes too, but waits for nothing.
            return;
        }
        if (after.operations().values().stream()
                .anyMatch(one ->
                        !state.operations().containsKey(one.getId()) && !UnconfirmedRestores.allows(state, one))) {
            throw ControlFailure.precondition(
                    UnconfirmedRestores.REFUSAL
                            + ". Until then, `muster volume restore --as NAME` reads a backup, on a node that is not from the backup");
        }
        if (WAITING.stream().anyMatch(changes::writes)
                || drained(after) > drained(state)
                || !after.cluster()
                        .map(Cluster::getFloatingAddressesList)
                        .equals(state.cluster().map(Cluster::getFloatingAddressesList))) {
            requireConfirmed(state);
        }
    }

    private static long drained(ClusterState state) {
        return state.nodes().values().stream()
                .filter(NodeEligibility::isDrained)
                .count();
    }
}
