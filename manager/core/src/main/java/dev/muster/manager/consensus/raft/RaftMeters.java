package dev.muster.manager.consensus.raft;

import dev.muster.api.text.LetterCase;
import dev.muster.manager.state.ProposalResult;
import dev.muster.metrics.Histograms;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The metrics of this manager's Raft member: proposals, snapshots and changes of the leader. Any thread. */
final class RaftMeters {
    private enum Outcome {
        ACCEPTED,
        REJECTED,
        REFUSED,
        UNKNOWN;

        static Outcome of(ProposalResult result) {
            return switch (result) {
                case ProposalResult.Accepted _ -> ACCEPTED;
                case ProposalResult.Rejected _ -> REJECTED;
                case ProposalResult.NotLeader _, ProposalResult.TooLarge _, ProposalResult.Refused _ -> REFUSED;
                case ProposalResult.Unknown _ -> UNKNOWN;
            };
        }
    }

    private final MeterRegistry meters;
    private final Map<Outcome, Timer> proposals = new EnumMap<>(Outcome.class);
    private final Timer transactions;
    private final Timer snapshots;
    private final Timer swarmSnapshots;
    private final Counter leaderChanges;
    private @Nullable String leader;

    RaftMeters(MeterRegistry meters) {
        this.meters = meters;
        for (var outcome : Outcome.values()) {
            proposals.put(
                    outcome,
                    Histograms.QUICK.of(
                            meters,
                            "muster.raft.proposal.duration",
                            "From a proposed change to its outcome, on the leader",
                            "outcome",
                            LetterCase.lower(outcome.name())));
        }
        this.transactions =
                Histograms.DOCKERS.of(meters, "swarm.raft.transaction.latency", "Raft transaction latency.");
        this.snapshots = Histograms.SLOW.of(
                meters, "muster.raft.snapshot.duration", "Time to write a snapshot of the cluster's state");
        this.swarmSnapshots =
                Histograms.DOCKERS.of(meters, "swarm.raft.snapshot.latency", "Raft snapshot create latency.");
        this.leaderChanges = Counter.builder("muster.raft.leader.changes")
                .description("Changes of the leader that this manager has seen")
                .register(meters);
    }

    /** Notes how long a proposal takes, and what becomes of it. */
    List<ProposalResult> timed(Supplier<List<ProposalResult>> proposal) {
        var sample = Timer.start(meters);
        var results = proposal.get();
        long nanos = sample.stop(transactions);
        results.stream()
                .map(Outcome::of)
                .distinct()
                .forEach(outcome ->
                        Objects.requireNonNull(proposals.get(outcome)).record(Duration.ofNanos(nanos)));
        return results;
    }

    Timer.Sample start() {
        return Timer.start(meters);
    }

    void snapshotWritten(Timer.Sample since) {
        swarmSnapshots.record(Duration.ofNanos(since.stop(snapshots)));
    }

    /** The group has this leader now; the first one that is known is no change. */
    synchronized void leaderIs(String member) {
        if (leader != null && !member.equals(leader)) {
            leaderChanges.increment();
        }
        leader = member;
    }
}
