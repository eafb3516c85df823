package dev.muster.manager.consensus.raft;

import dev.muster.api.LogEntry;
import dev.muster.manager.state.ProposalResult;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.jspecify.annotations.Nullable;

/**
 * Appends entries to the leader's log, sealed and split into records that Ratis accepts, and reports the outcome of
 * each. Called by one thread; outcomes come from Ratis' threads.
 *
 * @param leader the leader's node id, as far as it is known
 */
record EntryAppender(RaftCalls calls, KeyRing keys, Supplier<Optional<String>> leader) implements ProposalQueue.Log {
    @Override
    public void append(LogEntry entry, ProposalQueue.Outcome outcome) {
        var applied = new AppliedEntry(entry);
        var records = LogParts.cut(keys.sealer().seal(entry.toByteArray(), LogEntries.PLACE));
        // One thread sends, so the records of an entry are neighbours; the last one to be committed commits all.
        for (var record : records.subList(0, records.size() - 1)) {
            var _ = calls.write(AppliedRecord.of(applied, record, false));
        }
        var _ = calls.write(AppliedRecord.of(applied, records.getLast(), true))
                .whenComplete((reply, error) -> complete(applied, reply, error, outcome));
    }

    private void complete(
            AppliedEntry entry,
            @Nullable RaftClientReply reply,
            @Nullable Throwable error,
            ProposalQueue.Outcome outcome) {
        var verdicts = entry.verdicts();
        if (verdicts.isPresent()) {
            outcome.applied(verdicts.get());
            return;
        }
        var cause = error != null || reply == null ? error : reply.getException();
        if (cause == null) {
            // Committed, but a record before it is not: the same on every manager.
            outcome.failed(new ProposalResult.Refused(
                    "only part of the change was written to the log, so it was not applied"));
        } else if (entry.appended()) {
            var detail = cause instanceof NotLeaderException ? "" : ": " + cause;
            outcome.failed(new ProposalResult.Unknown("this manager lost leadership before it was committed" + detail));
        } else if (cause instanceof NotLeaderException) {
            outcome.failed(new ProposalResult.NotLeader(leader.get()));
        } else {
            outcome.failed(new ProposalResult.Refused("the log did not accept it: " + cause));
        }
    }
}
