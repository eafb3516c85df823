package dev.muster.worker.agent;

import dev.muster.api.NodeProblem;
import dev.muster.api.SessionMessage;
import dev.muster.worker.journal.Journal;
import dev.muster.worker.journal.JournalFailure;
import dev.muster.worker.task.LastFailure;
import java.util.Optional;

/**
 * Saves the managers' last message for the next process. A failure, such as a full disk, must not end the session:
 * the node could then not report it. Thread-safe.
 */
final class SessionFile {
    private final Journal journal;
    private final LastFailure failure =
            new LastFailure(NodeProblem.newBuilder().setMessage("the cluster's settings are not saved on this node"));
    private Optional<SessionMessage> unsaved = Optional.empty();

    SessionFile(Journal journal) {
        this.journal = journal;
    }

    synchronized void save(SessionMessage message) {
        try {
            journal.saveSession(message);
            unsaved = Optional.empty();
            failure.clear();
        } catch (JournalFailure e) {
            unsaved = Optional.of(message);
            failure.report(String.valueOf(e.getMessage()));
        }
    }

    /** Repeats a save that has failed. Returns the problem if it fails again. */
    synchronized Optional<NodeProblem> retry() {
        unsaved.ifPresent(this::save);
        return failure.problem();
    }
}
