package dev.muster.worker.task;

import dev.muster.api.NodeProblem;
import dev.muster.api.RestartHistory;
import java.lang.System.Logger.Level;
import java.util.Optional;

/**
 * The latest failure of work that is retried in the background. It is logged once per reason, not once per attempt.
 * One thread writes, any thread reads.
 */
public final class LastFailure {
    private static final System.Logger LOG = System.getLogger(LastFailure.class.getName());

    /** A slot may be restarted without end, so only its first tasks that do not start cause a warning. */
    private static final int MAX_WARNINGS_IN_A_ROW = 3;

    private final NodeProblem subject;
    private String logged = "";
    private volatile Optional<NodeProblem> problem = Optional.empty();

    /** Takes the affected tasks, and the words with which each message begins. */
    public LastFailure(NodeProblem.Builder subject) {
        this.subject = subject.build();
    }

    static LastFailure ofTask(String id) {
        return new LastFailure(NodeProblem.newBuilder().setTaskId(id).setMessage("task " + id));
    }

    /** Logs why a task does not start. Users learn of that from its status. */
    void logStart(String why, RestartHistory restarts) {
        log(restarts.getInARow() < MAX_WARNINGS_IN_A_ROW ? Level.WARNING : Level.DEBUG, why);
    }

    private void log(Level level, String why) {
        if (!why.equals(logged)) {
            logged = why;
            LOG.log(level, subject.getMessage() + ": " + why);
        }
    }

    /** Logs a failure, and keeps it as a problem of this node until {@link #clear}. */
    public void report(String why) {
        log(Level.WARNING, why);
        problem = Optional.of(subject.toBuilder()
                .setMessage(subject.getMessage() + ": " + why)
                .build());
    }

    public void clear() {
        logged = "";
        problem = Optional.empty();
    }

    public Optional<NodeProblem> problem() {
        return problem;
    }
}
