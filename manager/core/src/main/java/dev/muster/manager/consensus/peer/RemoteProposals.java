package dev.muster.manager.consensus.peer;

import dev.muster.api.ChangeSet;
import dev.muster.api.Ids;
import dev.muster.api.ProposalsGrpc;
import dev.muster.api.ProposeRequest;
import dev.muster.api.WithdrawRequest;
import dev.muster.manager.state.ProposalResult;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Proposals made at the leader over gRPC. Any thread.
 *
 * @param terms this manager's view of the terms
 * @param random makes unique ids for attempts
 */
record RemoteProposals(LeaderLink link, TermProposer terms, RandomGenerator random) implements LeaderProposer.Remote {
    /** Long enough for a leader that is merely busy. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    @Override
    public Optional<LeaderProposer.Sent> propose(List<ChangeSet> changeSets, Duration transferTime) {
        // Read the term before the leader is looked up. If the two do not match, the leader refuses and the call is
        // retried.
        var lost = new LeaderProposer.Lost(terms.term(), Ids.create(random));
        var channel = link.channel();
        if (channel.isEmpty()) {
            return Optional.empty();
        }
        try {
            var response = LeaderCall.answer(
                    ProposalsGrpc.newFutureStub(channel.get())
                            .withDeadlineAfter(TIMEOUT.plus(transferTime))
                            .propose(ProposeRequest.newBuilder()
                                    .addAllChangeSets(changeSets)
                                    .setTerm(lost.term())
                                    .setAttempt(lost.attempt())
                                    .build()),
                    terms::term);
            if (response.getOutcomesCount() != changeSets.size()) {
                return all(
                        changeSets,
                        new ProposalResult.Unknown("the leader did not respond to each change set"),
                        Optional.of(lost));
            }
            return Optional.of(new LeaderProposer.Sent(
                    response.getOutcomesList().stream()
                            .map(ProposalMessages::result)
                            .toList(),
                    Optional.empty()));
        } catch (StatusRuntimeException e) {
            return failure(changeSets, e.getStatus(), lost);
        }
    }

    @Override
    public boolean withdraw(LeaderProposer.Lost lost) {
        if (terms.leadingTerm() > lost.term()) {
            return true;
        }
        var channel = link.channel();
        if (channel.isEmpty()) {
            return false;
        }
        try {
            var _ = LeaderCall.answer(
                    ProposalsGrpc.newFutureStub(channel.get())
                            .withDeadlineAfter(TIMEOUT)
                            .withdraw(WithdrawRequest.newBuilder()
                                    .setTerm(lost.term())
                                    .setAttempt(lost.attempt())
                                    .build()),
                    terms::term);
            return true;
        } catch (StatusRuntimeException e) {
            return false;
        }
    }

    private static Optional<LeaderProposer.Sent> all(
            List<ChangeSet> changeSets, ProposalResult result, Optional<LeaderProposer.Lost> lost) {
        return Optional.of(
                new LeaderProposer.Sent(changeSets.stream().map(_ -> result).toList(), lost));
    }

    private static Optional<LeaderProposer.Sent> failure(
            List<ChangeSet> changeSets, Status status, LeaderProposer.Lost lost) {
        var text = "the leader: " + status.getCode()
                + (status.getDescription() == null ? "" : ": " + status.getDescription());
        return switch (status.getCode()) {
            // These errors come before the call is let in.
            case PERMISSION_DENIED, UNAUTHENTICATED, UNIMPLEMENTED, INVALID_ARGUMENT, NOT_FOUND ->
                all(changeSets, new ProposalResult.Refused(text), Optional.empty());
            case DEADLINE_EXCEEDED ->
                all(changeSets, new ProposalResult.Unknown("the leader did not respond in time"), Optional.of(lost));
            default -> all(changeSets, new ProposalResult.Unknown(text), Optional.of(lost));
        };
    }
}
