package dev.muster.net.repair;

import org.jspecify.annotations.Nullable;

/** The overlay could not do what it was asked to; the message says what, where and what to do. */
public final class OverlayException extends RuntimeException {
    private final boolean temporary;
    private boolean portInUse;

    private OverlayException(String message, @Nullable Throwable cause, boolean temporary) {
        super(message, cause);
        this.temporary = temporary;
    }

    /** Trying again later may succeed without anybody changing anything. */
    public static OverlayException temporary(String message, Throwable cause) {
        return new OverlayException(message, cause, true);
    }

    public static OverlayException temporary(String message) {
        return new OverlayException(message, null, true);
    }

    /** A failure that persists until the operator acts on the message. */
    public static OverlayException fatal(String message, Throwable cause) {
        return new OverlayException(message, cause, false);
    }

    public static OverlayException fatal(String message) {
        return new OverlayException(message, null, false);
    }

    public static OverlayException portInUse(String message) {
        var failure = temporary(message);
        failure.portInUse = true;
        return failure;
    }

    public boolean isPortInUse() {
        return portInUse;
    }

    public boolean temporary() {
        return temporary;
    }
}
