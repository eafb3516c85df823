package dev.muster.manager.consensus.peer;

import dev.muster.api.ReadIndexRequest;
import dev.muster.api.ReadsGrpc;
import dev.muster.api.TermResponse;
import dev.muster.host.Backoff;
import dev.muster.host.DurationText;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.proposal.ReadFailedException;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Reads that see every change that was acknowledged before. The leader reports its commit index and confirms that it
 * still leads; this manager waits until it has applied that index. Any thread; blocks.
 */
public final class LinearizableReads {
    /** The timeout for the leader's answer: as long as the leader needs to confirm its leadership. */
    private static final Duration ANSWER = Duration.ofSeconds(2);

    /** The time for a round of questions and the round before it. */
    private static final Duration CHECK = Duration.ofSeconds(2);

    /** The time to wait for committed entries, which arrive with the leader's next message at the latest. */
    private static final Duration APPLIED = Duration.ofSeconds(2);

    /** After this time the leader is asked to announce the commit again; the interval doubles each time. */
    private static final Backoff REMINDER = new Backoff(Duration.ofMillis(10), APPLIED);

    private final ReadLog log;
    private final ClusterStates states;
    private final LeaderLink link;
    private final LeadershipCheck check;
    private final QuorumCheck quorumCheck;

    /**
     *
     * @param states this manager's states
     * @param address HOST:PORT of a member's gRPC; empty if it is not known
     */
    public LinearizableReads(
            ReadLog log, ClusterStates states, LeaderLink link, Function<String, Optional<String>> address) {
        this.log = log;
        this.states = states;
        this.link = link;
        this.check = new LeadershipCheck(log, new TermPoll(link.links(), address));
        this.quorumCheck = new QuorumCheck(log, states);
    }

    /**
     * Why there can be no leader now, with what to do; empty if a majority of managers answers. Blocks for a second or
     * two.
     */
    public Optional<String> outage() {
        return quorumCheck.problem();
    }

    /** The same outage, with the counts. */
    public Optional<MissingQuorum> absence() {
        return quorumCheck.missing();
    }

    /**
     * The state with everything in it that was acknowledged, by any manager, before this call.
     *
     * @throws ReadFailedException if there is no leader, the leadership cannot be confirmed, or the read times out; it
     *     may be retried immediately
     */
    public ClusterState read() {
        try {
            long index = log.leadingTerm() != 0 ? index(check::leadingTerm) : leaderIndex();
            awaitApplied(index);
            return states.current();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ReadFailedException("interrupted", e);
        }
    }

    private void awaitApplied(long index) throws InterruptedException {
        var waited = Duration.ZERO;
        var wait = REMINDER.first();
        while (!log.awaitApplied(index, wait)) {
            waited = waited.plus(wait);
            wait = REMINDER.next(wait);
            if (waited.compareTo(APPLIED) > 0) {
                throw new ReadFailedException("this manager is behind the leader, and has not caught up within "
                        + DurationText.exact(waited) + " (entry " + index + " of the log). It may be starting or"
                        + " overloaded: try again in a moment, or use another manager");
            }
            if (log.leadingTerm() == 0) {
                leaderIndex();
            }
        }
    }

    /**
     * The log index that a reader must have applied, as this manager reports it while it leads.
     *
     * @throws ReadFailedException if this manager does not lead, or cannot confirm that it does
     */
    long index(TermResponse reader) throws InterruptedException {
        return index(() -> check.leadingTerm(LeadershipCheck.Answer.of(reader)));
    }

    private long index(Supplier<Future<Long>> confirmedTerm) throws InterruptedException {
        long term = log.leadingTerm();
        long committed = log.committedIndex();
        if (term == 0) {
            throw new ReadFailedException("this manager does not lead");
        }
        try {
            if (confirmedTerm.get().get(CHECK.toMillis(), TimeUnit.MILLISECONDS) == term) {
                return committed;
            }
            throw new ReadFailedException("no majority of managers confirms that this one is still the leader");
        } catch (TimeoutException | ExecutionException e) {
            throw new ReadFailedException(
                    "no majority of managers confirmed within " + DurationText.exact(CHECK) + " that this one is still"
                            + " the leader",
                    e);
        }
    }

    /** The newest term that this manager has heard of. */
    TermResponse term() {
        return TermResponse.newBuilder()
                .setEpoch(log.epoch())
                .setRaftMemberId(log.member())
                .setTerm(log.term())
                .build();
    }

    /** Asks the leader for the index. If this manager does not know that it is committed, the leader announces it. */
    private long leaderIndex() {
        var channel = link.channel()
                .orElseThrow(() -> new ReadFailedException(
                        states.current().cluster().isEmpty()
                                ? "this manager has not received or loaded the cluster's state yet: try again in a moment"
                                : "there is no known leader"));
        try {
            return LeaderCall.answer(
                            ReadsGrpc.newFutureStub(channel)
                                    .withDeadlineAfter(ANSWER.toMillis(), TimeUnit.MILLISECONDS)
                                    .readIndex(ReadIndexRequest.newBuilder()
                                            .setEpoch(log.epoch())
                                            .setCaller(term())
                                            .setCommittedIndex(log.committedIndex())
                                            .build()),
                            log::term)
                    .getIndex();
        } catch (StatusRuntimeException e) {
            throw new ReadFailedException("the leader did not report its commit index: " + e.getMessage(), e);
        }
    }
}
