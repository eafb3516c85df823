package dev.muster.manager.state.proposal;

import dev.muster.api.ChangeSet;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.ProposalResult;
import dev.muster.manager.state.StateBounds;
import dev.muster.manager.state.UpgradeGate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Keeps out of the log the changes that not every manager could apply: those that the {@link UpgradeGate} holds back, and
 * those that would make the state too large.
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
        long room = StateBounds.room(state);
        return changeSet -> UpgradeGate.isUpgrade(changeSet)
                ? Optional.empty()
                : UpgradeGate.refusal(state, changeSet)
                        .<ProposalResult>map(ProposalResult.Refused::new)
                        .or(() -> StateBounds.maxGrowth(changeSet) <= room
                                ? Optional.empty()
                                : StateBounds.refusal(state, changeSet));
    }

    @Override
    public ClusterState read() {
        return behind.read();
    }
}
