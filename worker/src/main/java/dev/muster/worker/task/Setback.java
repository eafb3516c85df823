package dev.muster.worker.task;

import dev.muster.api.NodeProblem;
import java.util.Optional;

/**
 * The latest failure of work that is retried in the background. It is logged once per reason, not once per attempt.
 * One thread writes, any thread reads.
 */
public final class Setback {
    private static final System.Logger LOG = System.getLogger(Setback.class.getName());

    private final NodeProblem subject;
    private String logged = "";
    private volatile Optional<NodeProblem> problem = Optional.empty();

    /** Takes the affected tasks, and the words with which each message begins. */
    public Setback(NodeProblem.Builder subject) {
        this.subject = subject.build();
    }

    static Setback ofTask(String id) {
        return new Setback(NodeProblem.newBuilder().setTaskId(id).setMessage("task " + id));
    }

    /** Logs a failure that users learn of in another way. */
    void log(String why) {
        if (!why.equals(logged)) {
            logged = why;
            LOG.log(System.Logger.Level.WARNING, subject.getMessage() + ": " + why);
        }
    }

    /** Logs a failure, and keeps it as a problem of this node until {@link #clear}. */
    public void report(String why) {
        log(why);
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
