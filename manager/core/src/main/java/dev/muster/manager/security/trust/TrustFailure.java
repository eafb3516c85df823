package dev.muster.manager.security.trust;

/** A certificate could not be obtained, or a root could not be used. The message is for the user. */
public final class TrustFailure extends RuntimeException {
    private final boolean temporary;

    private TrustFailure(String message, boolean temporary) {
        super(message);
        this.temporary = temporary;
    }

    /** The user's request is not possible. */
    public static TrustFailure refused(String message) {
        return new TrustFailure(message, false);
    }

    /** An external CA does not answer as it should: trying later may help. */
    public static TrustFailure temporary(String message) {
        return new TrustFailure(message, true);
    }

    public boolean temporary() {
        return temporary;
    }
}
