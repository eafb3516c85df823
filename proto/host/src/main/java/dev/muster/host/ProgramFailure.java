package dev.muster.host;

/** Why a {@link Program} gave no result. The message is for users. */
public final class ProgramFailure extends RuntimeException {

    /** What went wrong. */
    public enum Kind {
        /** It is not installed, or its version is too old. */
        UNAVAILABLE,
        /** It did not end within its time limit, and was killed. */
        TIMEOUT,
        /** It could not be started, or ended with an error. */
        FAILED
    }

    private final Kind kind;

    ProgramFailure(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }
}
