package dev.muster.manager.simulation.faults;

import dev.muster.api.LogEntry;
import dev.muster.api.SessionRequest;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.LeaderJob;
import dev.muster.manager.monitoring.loop.Notifier;
import dev.muster.manager.state.ClusterReducer;
import dev.muster.manager.state.ClusterState;
import java.util.List;

/**
 * The hooks where a bug can be planted, to check that it is found. By default each method does what the product does.
 */
interface Plant {
    /** No bug. */
    Plant NONE = new Plant() {};

    /** What the dispatcher learns of a clone's registration. */
    default SessionRequest ofClone(SessionRequest request) {
        return request;
    }

    default List<ControlLoop> loops(List<ControlLoop> loops) {
        return loops;
    }

    default LeaderJob job(LeaderJob job) {
        return job;
    }

    default Notifier.Webhook webhook(Notifier.Webhook webhook) {
        return webhook;
    }

    default ClusterReducer.Applied reduce(ClusterState state, LogEntry entry, long term) {
        return ClusterReducer.apply(state, entry, term);
    }

    /** How many members have to have an entry. */
    default int majority(int members) {
        return members / 2 + 1;
    }

    /** Whether proposals are said to be accepted when the leader alone has them. */
    default boolean acknowledgesEarly() {
        return false;
    }

    /** Whether reads are answered without asking whether this manager is behind. */
    default boolean readsLocally() {
        return false;
    }

    /** From when a guard counts the lease that an answer gives. */
    default long leaseBegin(long sentNanos, long answeredNanos) {
        return sentNanos;
    }

    /** Whether a witness answers only while its daemon runs. */
    default boolean witnessNeedsDaemon() {
        return false;
    }

    /** The term that agents are told. */
    default long toldTerm(long term) {
        return term;
    }
}
