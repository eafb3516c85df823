package dev.muster.manager;

import dev.muster.manager.consensus.raft.RaftException;

/** The manager half of this node cannot start or go on, or a cluster could not be made. The message is for the user. */
public final class ManagerFailure extends RuntimeException {
    private final boolean temporary;

    public ManagerFailure(String message) {
        super(message);
        this.temporary = false;
    }

    public ManagerFailure(String message, Throwable cause) {
        super(message, cause);
        this.temporary = cause instanceof RaftException raft && raft.temporary();
    }

    private ManagerFailure(String message, Throwable cause, boolean temporary) {
        super(message, cause);
        this.temporary = temporary;
    }

    /** A temporary failure: a resource is missing that may be available later. No data is lost. */
    public static ManagerFailure forNow(String message, Throwable cause) {
        return new ManagerFailure(message, cause, true);
    }

    /**
     * Whether the manager may recover by itself later, without data loss: for example, its disk is full or its port is
     * in use.
     */
    public boolean temporary() {
        return temporary;
    }
}
