package dev.muster.manager.consensus.raft.ratis;

import java.util.List;
import java.util.logging.Logger;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.server.RaftServer;

/**
 * Keeps out of the log that a member refused a message because it was starting or stopping. The leader sends it again.
 * If an error has stopped the member, that error is logged by itself.
 *
 * <p>Fault of Ratis 3.3.0: it closes a member before its port, and logs an error for each message in between.
 *
 * <p>It can go when Ratis closes the port first or logs no error for this, so that
 * {@code RatisLogTest.aMessageToAMemberThatIsClosedBeforeItsPortLogsNoError} passes without it.
 */
public final class NotReadyFilter {
    /** The references are kept, because a logger that is garbage-collected loses its filter. */
    private static final List<Logger> LOGGERS = List.of(
            Logger.getLogger(RaftServer.Division.class.getName()),
            Logger.getLogger("org.apache.ratis.server.impl.SnapshotInstallationHandler"));

    private NotReadyFilter() {}

    public static void install() {
        LOGGERS.forEach(logger -> logger.setFilter(event -> !(event.getThrown() instanceof ServerNotReadyException)));
    }
}
