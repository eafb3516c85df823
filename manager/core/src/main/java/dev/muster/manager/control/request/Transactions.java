package dev.muster.manager.control.request;

import com.google.protobuf.Message;
import dev.muster.api.AuditEntry;
import dev.muster.manager.image.registry.Signatures;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.ProposalResult;
import dev.muster.manager.state.Rejection;
import dev.muster.manager.state.proposal.Proposer;
import dev.muster.manager.state.proposal.ReadFailedException;
import dev.muster.manager.state.write.WriteFailure;
import dev.muster.manager.state.write.Writer;
import dev.muster.rpc.RpcCode;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Reads and changes the state on behalf of a user. Every failure becomes a {@link ControlFailure}. Any thread. */
public final class Transactions {
    /** Enough for changes to share log entries. With more, reads would wait longer for the leader. */
    static final int MAX_UNDER_WAY = 32;

    private final Writer writer;
    private final ClusterStates states;
    private final Signatures signatures;

    /** A change has a place here from its read until its commit, but not while it waits for a registry. */
    private final ChangeQueue underWay;

    /** It has a place here while it computes. Otherwise reads and the reports of nodes would wait for a processor. */
    private final ChangeQueue computing;

    private final Supplier<ChangeReport> report;

    public Transactions(Proposer proposer, ClusterStates states, Signatures signatures, InstantSource clock) {
        this(
                new Writer(proposer, states, clock),
                states,
                signatures,
                new ChangeQueue(MAX_UNDER_WAY),
                new ChangeQueue(Runtime.getRuntime().availableProcessors()),
                () -> new ChangeReport(false));
    }

    private Transactions(
            Writer writer,
            ClusterStates states,
            Signatures signatures,
            ChangeQueue underWay,
            ChangeQueue computing,
            Supplier<ChangeReport> report) {
        this.writer = writer;
        this.states = states;
        this.signatures = signatures;
        this.underWay = underWay;
        this.computing = computing;
        this.report = report;
    }

    /** The same for one request, whose answer has the consequences of its change. Without a report, nobody sees them. */
    public Transactions reportingTo(ChangeReport receiver) {
        return new Transactions(writer, states, signatures, underWay, computing, () -> receiver);
    }

    /** The same for the steps of a migration, which take services over as they have run in Docker. */
    public Transactions withoutRefusals() {
        return new Transactions(writer, states, signatures, underWay, computing, ChangeReport::withoutRefusals);
    }

    public Signatures signatures() {
        return signatures;
    }

    /** The state with every acknowledged change in it. */
    public ClusterState read() {
        return failing(writer::read);
    }

    /** The state after this manager's last own change, without asking the others. */
    public ClusterState afterwards() {
        return writer.current();
    }

    /** Waits until this manager's state matches the predicate, or until the timeout. */
    public void await(Predicate<ClusterState> like, Duration maximum) {
        try {
            var _ = states.await(like, maximum);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Runs the checks that come before a decision. Like it, they wait for their turn and must not block. */
    public <T> T inTurn(Supplier<T> checks) {
        return underWay.run(() -> computing.run(checks));
    }

    /** Commits a decision's change and returns the decision's result. */
    public <T> T commit(String origin, Writer.Decision<T> decision) {
        return checked(decision, false, each -> writer.commit(origin, each));
    }

    /** The object that the decision wrote, with the version that it got. */
    public <T extends Message> T write(String origin, Class<T> type, Writer.Decision<T> decision) {
        return checked(decision, false, each -> writer.write(origin, type, each));
    }

    /** The same for a call that has {@linkplain #read read} already. It does not ask the other managers again. */
    public <T extends Message> T writeAfterRead(String origin, Class<T> type, Writer.Decision<T> decision) {
        return checked(decision, false, each -> writer.write(origin, writer.current(), type, each));
    }

    /** Changes nothing, and refuses what a commit of the decision would refuse. What a commit would have to accept is only reported. */
    public <T> T dryRun(ClusterState state, Supplier<ChangeSetBuilder> scratch, Writer.Decision<T> decision) {
        return checked(decision, true, each -> each.decide(state, scratch.get()));
    }

    private <T> T checked(Writer.Decision<T> decision, boolean dryRun, Function<Writer.Decision<T>, T> runner) {
        Writer.Decision<T> reported = (state, changes) -> computing.run(() -> {
            var result = decision.decide(state, changes);
            RestoreCheck.check(state, changes);
            report.get().decided(state, changes, dryRun);
            return result;
        });
        return failing(() ->
                new SignatureCheck(signatures).run(reported, each -> underWay.run(() -> runner.apply(each))));
    }

    /** Records an action that changes nothing else. */
    public void note(AuditEntry entry) {
        failing(() -> {
            writer.note(entry);
            return entry;
        });
    }

    private static <T> T failing(Supplier<T> call) {
        try {
            return call.get();
        } catch (ReadFailedException e) {
            throw ControlFailure.unavailable(String.valueOf(e.getMessage()));
        } catch (WriteFailure e) {
            throw new ControlFailure(code(e.result()), e.text());
        }
    }

    private static RpcCode code(ProposalResult result) {
        return switch (result) {
            case ProposalResult.Rejected rejected -> code(rejected.reasons().getFirst());
            case ProposalResult.NotLeader _, ProposalResult.Refused _ -> RpcCode.UNAVAILABLE;
            case ProposalResult.TooLarge _ -> RpcCode.INVALID_ARGUMENT;
            case ProposalResult.Unknown _ -> RpcCode.DEADLINE_EXCEEDED;
            case ProposalResult.Accepted _ -> throw new IllegalArgumentException("an accepted change is not a failure");
        };
    }

    private static RpcCode code(Rejection reason) {
        return switch (reason) {
            case Rejection.NameTaken _, Rejection.AlreadyExists _ -> RpcCode.ALREADY_EXISTS;
            case Rejection.Missing _ -> RpcCode.NOT_FOUND;
            case Rejection.InUse _, Rejection.Illegal _, Rejection.MissingReference _ -> RpcCode.FAILED_PRECONDITION;
            case Rejection.VersionConflict _, Rejection.RequirementFailed _ -> RpcCode.ABORTED;
            case Rejection.StaleFence _ -> RpcCode.UNAVAILABLE;
        };
    }
}
