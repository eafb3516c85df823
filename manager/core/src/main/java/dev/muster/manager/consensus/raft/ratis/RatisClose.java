package dev.muster.manager.consensus.raft.ratis;

import static java.lang.System.Logger.Level.ERROR;
import static java.lang.System.Logger.Level.WARNING;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Closes Ratis in bounded time. All acknowledged entries are on the disk by then.
 *
 * <p>Fault of Ratis 3.3.0: it can deadlock if a new leader's first entry arrives during the close. It closes its log
 * under a lock, and waits there for a thread that needs the same lock.
 *
 * <p>It can go when Ratis stops the eviction of its cache before it locks the log, so that
 * {@code RatisFaultsTest.aMemberThatDeadlocksWhileItClosesReleasesItsPortAndFiles} passes without it.
 */
public final class RatisClose {
    private static final System.Logger LOG = System.getLogger(RatisClose.class.getName());

    private RatisClose() {}

    /**
     * Returns when the server is closed, or after twice the timeout.
     *
     * @param member the member's name, with which the names of Ratis' threads begin
     * @param timeout the time after which the waiting thread is interrupted, which lets it go on
     */
    public static void close(Closeable server, String member, Duration timeout) throws IOException {
        var closing = new FutureTask<Void>(() -> {
            server.close();
            return null;
        });
        var closer = Thread.ofPlatform().name("raft-close").daemon().start(closing);
        if (ended(closer, closing, timeout)) {
            return;
        }
        LOG.log(WARNING, "Raft seems deadlocked while closing; interrupting it");
        Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith(member + "-impl-thread"))
                .forEach(Thread::interrupt);
        if (!ended(closer, closing, timeout)) {
            LOG.log(ERROR, "Raft has not closed; continuing without waiting for it");
        }
    }

    /**
     * Waits for the close; false on timeout. An interrupt does not end the wait and is kept for the caller, because the
     * next steps need the port and the files.
     */
    private static boolean ended(Thread closer, FutureTask<Void> closing, Duration timeout) throws IOException {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    if (!closer.join(timeout)) {
                        return false;
                    }
                    closing.get();
                    return true;
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } catch (ExecutionException e) {
            var cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new IOException(cause.getMessage(), cause);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
