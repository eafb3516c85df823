package dev.muster.manager.state.write;

import com.google.protobuf.Message;
import dev.muster.api.Actor;
import dev.muster.api.AuditEntry;
import dev.muster.api.ChangeSet;
import dev.muster.api.Meta;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.ProposalResult;
import dev.muster.manager.state.object.StoredObjects;
import dev.muster.manager.state.proposal.Proposer;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Reads, decides and proposes, and retries if another change came first. A decision refuses by throwing, so the error
 * comes from the state at that time; the reducer's reasons are only the last resort. Any thread; blocks.
 */
public final class Writer {
    /** Each retry means that somebody else's change went through: more than this in a row means overload. */
    private static final int MAX_ATTEMPTS = 32;

    /**
     * After this many identical rejections for a cause that the decision did not see, reporting it is better than
     * retrying.
     */
    private static final int MAX_REFUSALS = 3;

    /** Reads the state, checks, and puts what is to change into the change set; an empty one is not proposed. */
    @FunctionalInterface
    public interface Decision<T> {
        T decide(ClusterState state, ChangeSetBuilder changes);
    }

    private final Proposer proposer;
    private final ClusterStates states;
    private final InstantSource clock;

    public Writer(Proposer proposer, ClusterStates states, InstantSource clock) {
        this.proposer = proposer;
        this.states = states;
        this.clock = clock;
    }

    /** The state with every acknowledged change in it. */
    public ClusterState read() {
        return proposer.read();
    }

    /** This manager's state as it is: it has at least this manager's own changes. */
    public ClusterState current() {
        return states.current();
    }

    /** The value that a decision returned, and the change that it made. */
    private record Committed<T>(T value, ChangeSet changes, long version) {}

    /**
     * The value that the decision returned when its change was accepted.
     *
     * @param origin the call that asks, for explanations
     * @throws WriteFailure if the change was not taken
     */
    public <T> T commit(String origin, Decision<T> decision) {
        return committed(origin, read(), decision).value();
    }

    /**
     * The object that the decision returned, as the change has left it: with its new version and times, whatever others
     * have made of it since.
     *
     * @param type the class of the object; the decision has written it, or left it alone as it was read
     * @throws WriteFailure if the change was not taken
     */
    public <T extends Message> T write(String origin, Class<T> type, Decision<T> decision) {
        return write(origin, read(), type, decision);
    }

    /** The same for a call that has {@linkplain #read read} already, with a state at least as new as that one. */
    public <T extends Message> T write(String origin, ClusterState first, Class<T> type, Decision<T> decision) {
        var committed = committed(origin, first, decision);
        var object = committed.value();
        var key = StoredObjects.key(object);
        boolean written = committed.changes().getChangesList().stream()
                .anyMatch(change ->
                        change.hasObject() && StoredObjects.changed(change).equals(key));
        if (!written) {
            return object;
        }
        var before = StoredObjects.meta(object);
        var at = committed.changes().getAt();
        var meta = Meta.newBuilder()
                .setVersion(committed.version())
                .setCreatedAt(before.getVersion() == 0 ? at : before.getCreatedAt())
                .setUpdatedAt(at)
                .build();
        return type.cast(StoredObjects.withMeta(object, meta));
    }

    private <T> Committed<T> committed(String origin, ClusterState first, Decision<T> decision) {
        // The first state has every acknowledged change. Later ones follow a rejection, and only need to be newer.
        var state = first;
        var refusals = 0;
        for (var attempt = 1; ; attempt++) {
            var actor = CurrentActor.current();
            var changes = new ChangeSetBuilder(clock.instant(), origin, actor);
            var result = decision.decide(state, changes);
            if (changes.isEmpty()) {
                return new Committed<>(result, ChangeSet.getDefaultInstance(), 0);
            }
            var changeSet = audited(changes, actor, state);
            var outcome = proposer.propose(changeSet);
            log(changeSet, outcome);
            if (outcome instanceof ProposalResult.Accepted(long version)) {
                return new Committed<>(result, changeSet, version);
            }
            if (!(outcome instanceof ProposalResult.Rejected rejected)) {
                throw new WriteFailure(outcome);
            }
            if (rejected.reasons().stream().anyMatch(reason -> reason.conflict().isEmpty())) {
                refusals++;
            }
            if (refusals >= MAX_REFUSALS || attempt >= MAX_ATTEMPTS) {
                throw new WriteFailure(rejected);
            }
            state = states.current();
        }
    }

    /** The leader's term logs automatic acts. */
    private static void log(ChangeSet changeSet, ProposalResult outcome) {
        var entry = changeSet.getAudit();
        if (!changeSet.hasAudit() || entry.getCategory() == AuditEntry.Category.AUTOMATIC) {
            return;
        }
        if (outcome.accepted()) {
            AuditLog.write(entry);
        } else if (outcome instanceof ProposalResult.Unknown) {
            AuditLog.write(entry.toBuilder().setResult("not known").build());
        }
    }

    private static ChangeSet audited(ChangeSetBuilder changes, Optional<Actor> actor, ClusterState state) {
        var changeSet = changes.build();
        return actor.isEmpty() || changeSet.hasAudit()
                ? changeSet
                : changeSet.toBuilder()
                        .setAudit(AuditEntries.of(actor.get(), changeSet, changes.remark(), state))
                        .build();
    }

    /**
     * Records an action that changes nothing else: a login, a shell, a revealed value. Each entry is also an entry in
     * the Raft log, so the caller has to limit those that viewers can cause.
     *
     * @param entry without secrets; the actor is added
     * @throws WriteFailure if the entry was not accepted
     */
    public void note(AuditEntry entry) {
        var actor = CurrentActor.current();
        var categorized = AuditEntries.categorized(entry).toBuilder();
        actor.ifPresent(categorized::setActor);
        var outcome = proposer.propose(new ChangeSetBuilder(clock.instant(), entry.getAction(), actor)
                .audit(categorized.build())
                .build());
        if (!outcome.accepted()) {
            throw new WriteFailure(outcome);
        }
        AuditLog.write(categorized.build());
    }
}
