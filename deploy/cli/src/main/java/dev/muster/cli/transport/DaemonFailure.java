package dev.muster.cli.transport;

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

    public DaemonFailure(String code, String daemonMessage) {
        super("Error response from daemon: " + DOCKER.matcher(daemonMessage).replaceAll("muster "));
        this.code = code;
        this.daemonMessage = daemonMessage;
    }

    /** The error code as the Connect protocol names it, such as {@code not_found}. */
    public String code() {
        return code;
    }

    /** The daemon's message, unchanged. */
    public String daemonMessage() {
        return daemonMessage;
    }

    /** Whether somebody else has changed the same object since it was read. */
    public boolean isVersionConflict() {
        return daemonMessage.equals("update out of sequence");
    }

    public boolean isNotFound() {
        return code.equals("not_found");
    }
}
