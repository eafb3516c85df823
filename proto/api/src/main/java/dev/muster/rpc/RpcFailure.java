package dev.muster.rpc;

/** A call's expected failure: a code and a message for the user. */
public class RpcFailure extends RuntimeException {
    /** As in swarm, this text takes the place of a code: Docker's clients and released versions match on it. */
    public static final String VERSION_CONFLICT = "update out of sequence";

    private final RpcCode code;

    public RpcFailure(RpcCode code, String message) {
        super(message);
        this.code = code;
    }

    public final RpcCode code() {
        return code;
    }

    public final boolean isVersionConflict() {
        return text().equals(VERSION_CONFLICT);
    }

    public final String text() {
        String message = getMessage();
        return message == null ? code.wireName() : message;
    }
}
