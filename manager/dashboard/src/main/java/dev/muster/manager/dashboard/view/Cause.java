package dev.muster.manager.dashboard.view;

/**
 * Why a task fails or waits, in an operator's words. Pure.
 *
 * @param text a clause that says all that is known: {@code its health check fails: connection refused}
 * @param brief a few words, for lists that repeat it: {@code health check failed}
 * @param subject the registry, the service or the volume that it is about; empty for other kinds
 * @param original the error as the API and the command give it
 */
public record Cause(Kind kind, String text, String brief, String subject, String original) {
    public static final Cause NONE = new Cause(Kind.UNKNOWN, "", "", "", "");

    /** What has to be changed. */
    public enum Kind {
        /** The program has ended, and its log says why. */
        EXIT,
        HEALTH,
        MEMORY,
        LOGIN,
        IMAGE,
        COMMAND,
        MOUNT,
        PORT,
        NETWORK,
        /** No node has a label that a constraint asks for. */
        LABEL,
        PLACEMENT,
        RESERVATION,
        DEPENDENCY,
        /** A task waits for its data. */
        VOLUME,
        /** Nothing in the service: a node or a registry. */
        ELSEWHERE,
        /** The error is not known, and is shown as it is. */
        UNKNOWN
    }
}
