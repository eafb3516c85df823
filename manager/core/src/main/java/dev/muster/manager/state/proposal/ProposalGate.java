package dev.muster.manager.state.proposal;

import dev.muster.api.ChangeSet;
import dev.muster.api.FeatureLevel;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.FeatureLevels;
import dev.muster.manager.state.ProposalResult;
import dev.muster.manager.state.StateBounds;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Keeps out of the log the changes that not every manager could apply: those that the cluster's feature level does not
 * cover, and those that would make the state too large. The manager that receives the request refuses it immediately,
 * because the leader may run an older version.
 */
public final class ProposalGate implements Proposer {
    private final Proposer behind;
    private final ClusterStates states;

    public ProposalGate(Proposer behind, ClusterStates states) {
        this.behind = behind;
        this.states = states;
    }

    @Override
    public List<ProposalResult> propose(List<ChangeSet> changeSets) {
        var gate = of(states.current());
        if (changeSets.stream().allMatch(one -> gate.apply(one).isEmpty())) {
            return behind.propose(changeSets);
        }
        var results = new ArrayList<ProposalResult>();
        for (var changeSet : changeSets) {
            results.add(gate.apply(changeSet)
                    .orElseGet(() -> behind.propose(List.of(changeSet)).getFirst()));
        }
        return results;
    }

    /** Says why a change set must not enter the log; empty if it may. */
    public static Function<ChangeSet, Optional<ProposalResult>> of(ClusterState state) {
        boolean newest = state.featureLevel() >= FeatureLevel.CURRENT;
        long room = StateBounds.room(state);
        return changeSet -> newest && StateBounds.maxGrowth(changeSet) <= room
                ? Optional.empty()
                : FeatureLevels.refusal(state, changeSet).or(() -> StateBounds.refusal(state, changeSet));
    }

    @Override
    public ClusterState read() {
        return behind.read();
    }
}
