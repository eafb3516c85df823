package dev.muster.manager.image.registry;

/** A login could not be checked, or is wrong. The message is for users, viewers too. */
public final class LoginFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    public enum Kind {
        /** The registry does not accept the credentials. */
        REFUSED,
        /** The registry gave no answer about them. */
        UNREACHABLE,
        /** The credential helper gave none. */
        HELPER
    }

    private final Kind kind;

    public LoginFailure(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }

    public String text() {
        return String.valueOf(getMessage());
    }
}
