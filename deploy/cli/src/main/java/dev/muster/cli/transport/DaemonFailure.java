package dev.muster.cli.transport;

import dev.muster.rpc.RpcFailure;
import java.util.regex.Pattern;

/** An error response of the daemon: its code and its message. */
public final class DaemonFailure extends RuntimeException {

    /**
     * Matches a quoted {@code docker} command that {@code muster} has too. The daemon's messages name commands for
     * docker's clients. Only quoted text is certain to be a command, and not part of the user's input.
     */
    private static final Pattern DOCKER = Pattern.compile("(?<=[\"'`])docker"
            + " (?=(address|backup|builder|buildx|client|config|container|context|image|info|migrate|network|node|registry|"
            + "route|secret|service|stack|swarm|system|user|version|volume)[ \"'`])");

    private final String code;
    private final String daemonMessage;
    private final boolean hasOwnCode;

    public DaemonFailure(String code, String daemonMessage) {
        this(code, daemonMessage, true);
    }

    /** @param hasOwnCode false if the response had no code, so that its HTTP status has given one */
    DaemonFailure(String code, String daemonMessage, boolean hasOwnCode) {
        super("Error response from daemon: " + forMuster(daemonMessage));
        this.code = code;
        this.daemonMessage = daemonMessage;
        this.hasOwnCode = hasOwnCode;
    }

    private static String forMuster(String message) {
        return DOCKER.matcher(message).replaceAll("muster ");
    }

    /** The error code as the Connect protocol names it, such as {@code not_found}. */
    public String code() {
        return code;
    }

    /** The daemon's message, unchanged. */
    public String daemonMessage() {
        return daemonMessage;
    }

    /** The daemon's message as it is shown, without the words that introduce it. */
    public String text() {
        return forMuster(daemonMessage);
    }

    /** Whether the daemon's message quotes a {@code docker} command in backticks. */
    public boolean quotesDocker() {
        return daemonMessage.contains("`docker ");
    }

    /** Whether somebody else has changed the same object since it was read. */
    public boolean isVersionConflict() {
        return daemonMessage.equals(RpcFailure.VERSION_CONFLICT);
    }

    public boolean isNotFound() {
        return code.equals("not_found");
    }

    /** For the failure of a call: whether the daemon is too old to have it. A call's own "not found" has a code. */
    public boolean isUnknownCall() {
        return isNotFound() && !hasOwnCode;
    }
}
