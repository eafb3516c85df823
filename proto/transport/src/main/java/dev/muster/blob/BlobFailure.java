package dev.muster.blob;

import java.io.IOException;

/** Why a {@link BlobStore} does not take a blob. */
public final class BlobFailure extends IOException {
    private static final long serialVersionUID = 1;

    public enum Reason {
        /** The bytes do not have the blob's digest or size. They are gone. */
        DAMAGED,
        /** Less than the store's reserve would stay free. */
        NO_SPACE,
        /** Another thread is writing the blob. */
        BUSY
    }

    private final Reason reason;

    public BlobFailure(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
