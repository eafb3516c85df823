package dev.muster.manager.consensus.raft;

import org.jspecify.annotations.Nullable;

/** The log, its snapshots, its keys or its transport failed. Says what, where, and what to do. */
public final class RaftException extends RuntimeException {
    private final boolean temporary;

    public RaftException(String message) {
        super(message);
        this.temporary = false;
    }

    public RaftException(String message, @Nullable Throwable cause) {
        super(message, cause);
        this.temporary = cause instanceof RaftException inner && inner.temporary;
    }

    private RaftException(String message, Throwable cause, boolean temporary) {
        super(message, cause);
        this.temporary = temporary;
    }

    /**
     * A temporary failure: a resource is missing that may be available later, such as disk space, memory or a port.
     * Nothing is lost, and the operation can be retried.
     */
    static RaftException temporary(String message, Throwable cause) {
        return new RaftException(message, cause, true);
    }

    /** Whether a later retry may succeed without any other action here. */
    public boolean temporary() {
        return temporary;
    }
}
