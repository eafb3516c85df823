package dev.muster.worker.agent;

import dev.muster.api.AssignmentsMessage;
import dev.muster.api.KnownTable;
import dev.muster.api.SessionMessage;
import dev.muster.api.table.KnownTables;
import java.util.List;
import java.util.Optional;

/** The latest state received from managers, kept across connections. Thread-safe. */
final class LastClusterState {
    private AssignmentSet assignments = AssignmentSet.EMPTY;
    private Leadership newest = Leadership.NONE;
    private String sessionId = "";
    private SessionMessage session = SessionMessage.getDefaultInstance();
    private boolean connected;
    private Optional<ManagerLink> link = Optional.empty();

    /** The tables that this node has reported as known, until the manager says which parts remain valid. */
    private KnownTables known = KnownTables.NONE;

    /** Whether the tables have matched the managers' tables after every update. */
    private boolean consistent = true;

    /** Restores the state from the journal. */
    synchronized AssignmentSet remember(List<AssignmentsMessage> messages, Optional<SessionMessage> last) {
        for (var message : messages) {
            var leadership = Leadership.of(message.getGeneration());
            newest = newest.olderThan(leadership) ? leadership : newest;
        }
        assignments = messages.isEmpty() ? AssignmentSet.EMPTY : AssignmentSet.EMPTY.apply(messages);
        session = last.orElse(session);
        return assignments;
    }

    /** The tables that a manager need not send again. */
    synchronized List<KnownTable> known() {
        known = consistent ? KnownTables.of(assignments.tableRows()) : KnownTables.NONE;
        return known.messages();
    }

    /**
     * The set after the messages; empty if they come from an older leadership than one seen before.
     *
     * @throws LinkFailure if they do not lead to the tables that the manager has; the next session then asks for
     *     everything
     */
    synchronized Optional<AssignmentSet> apply(List<AssignmentsMessage> messages) {
        var leadership = Leadership.of(messages.getLast().getGeneration());
        if (leadership.olderThan(newest)) {
            return Optional.empty();
        }
        newest = leadership;
        var whole = known.complete(messages);
        known = KnownTables.NONE;
        consistent &= whole.isPresent();
        assignments = assignments.apply(whole.orElseThrow(
                () -> new LinkFailure("the manager's network tables differ from this node's: requesting all of them")));
        return Optional.of(assignments);
    }

    /** Drops all assignments. Returns empty if there were none. */
    synchronized Optional<AssignmentSet> forget() {
        if (assignments.equals(AssignmentSet.EMPTY)) {
            return Optional.empty();
        }
        assignments = AssignmentSet.EMPTY;
        return Optional.of(assignments);
    }

    /** Returns the previous session message. */
    synchronized SessionMessage replaceSession(SessionMessage next) {
        var before = session;
        session = next;
        return before;
    }

    synchronized SessionMessage session() {
        return session;
    }

    synchronized void link(ManagerLink latest) {
        link = Optional.of(latest);
    }

    /** That of the latest session. Its calls fail once the session is over. */
    synchronized Optional<ManagerLink> link() {
        return link;
    }

    synchronized void sessionId(String id) {
        sessionId = id;
    }

    synchronized String sessionId() {
        return sessionId;
    }

    /** Returns true if the connection state has changed. */
    synchronized boolean connected(boolean now) {
        boolean changed = connected != now;
        connected = now;
        return changed;
    }

    synchronized boolean connected() {
        return connected;
    }
}
