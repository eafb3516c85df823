package dev.muster.manager.consensus.membership;

import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import java.time.Instant;
import java.util.random.RandomGenerator;

/** Remembers that the cluster has had three managers or more, so that having fewer can be reported. */
public final class ManagerCountReconciler implements ControlLoop {
    @Override
    public String name() {
        return "manager-count";
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        int managers = state.managers().size();
        return state.cluster()
                .filter(cluster -> managers >= 3 && managers > cluster.getMostManagers())
                .map(cluster -> Decision.propose(new ChangeSetBuilder(now, name())
                        .update(cluster.toBuilder().setMostManagers(managers).build())))
                .orElse(Decision.NOTHING);
    }
}
