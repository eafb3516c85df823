package dev.muster.worker.csi;

/** A cluster volume cannot be used, or a call to its driver has failed. Trying again may help. */
public final class CsiFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean waits;

    /** @param waits whether something else has to happen first, however long that takes */
    CsiFailure(String message, boolean waits) {
        super(message);
        this.waits = waits;
    }

    CsiFailure(String what, Exception cause) {
        super(what + ": " + cause.getMessage(), cause);
        this.waits = false;
    }

    public boolean waits() {
        return waits;
    }
}
