package dev.muster.manager.consensus.raft;

import dev.muster.manager.consensus.raft.ratis.DamagedLogException;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.nio.channels.ServerSocketChannel;
import org.apache.ratis.util.ExitUtils;

/** Why this manager's member of the group does not start. */
final class StartFailure {
    private StartFailure() {}

    /**
     * Checks the port before Ratis opens anything. If Ratis cannot listen, it ends the process or, when that is
     * prevented, logs a hundred lines.
     *
     * @throws RaftException temporary, if the port is in use or the address is not this host's
     */
    static void requireListening(RaftConfig config) {
        try (var probe = ServerSocketChannel.open(StandardProtocolFamily.INET)) {
            probe.socket().setReuseAddress(true);
            probe.bind(config.listen());
        } catch (IOException e) {
            throw cannotListen(config, e);
        }
    }

    static RaftException of(RaftConfig config, Throwable why) {
        return switch (why) {
            case RaftException known -> known;
            case DamagedLogException damaged -> new RaftException(String.valueOf(damaged.getMessage()), damaged);
            // The port was taken after the check.
            case ExitUtils.ExitException exit -> cannotListen(config, exit);
            default ->
                new RaftException(
                        "Raft cannot start in " + config.directory() + " on " + text(config) + ": " + why.getMessage(),
                        why);
        };
    }

    private static RaftException cannotListen(RaftConfig config, Throwable why) {
        return RaftException.temporary(
                "cannot listen on " + text(config) + " for other managers: " + root(why)
                        + " (musterd --raft-port chooses another port)",
                why);
    }

    private static String text(RaftConfig config) {
        return config.listen().getHostString() + ":" + config.listen().getPort();
    }

    private static String root(Throwable why) {
        var cause = why;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return String.valueOf(cause.getMessage());
    }
}
