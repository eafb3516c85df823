package dev.muster.worker.log;

import dev.muster.api.log.LogTarget;
import dev.muster.host.Backoff;
import dev.muster.worker.log.ship.LogConnection;
import dev.muster.worker.log.ship.LogDialer;
import java.io.IOException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Sends one log's lines to its server, on a virtual thread. Lines count as delivered when the server acknowledges them,
 * or when the connection is still healthy a second later. If the connection breaks, all other lines are sent again: a
 * duplicate is better than a loss.
 */
final class Forwarder implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(Forwarder.class.getName());
    private static final long CONFIRM_DELAY_NANOS = Duration.ofSeconds(1).toNanos();
    private static final Duration MAX_PAUSE = Duration.ofSeconds(30);

    /** Each report becomes a change of the cluster's state. */
    private static final long BETWEEN_COUNTS_NANOS = Duration.ofSeconds(30).toNanos();

    private final SpooledLog log;
    private final LogTarget target;
    private final Backlog backlog;
    private final LogDialer dialer;
    private final LongSupplier nanos;
    private final Duration firstPause;
    private final Thread thread = Thread.ofVirtual().name("log-forwarder").unstarted(this::run);
    private final CountDownLatch closed = new CountDownLatch(1);
    private Consumer<String> watcher = _ -> {};
    private String problem = "";

    // Used only by the forwarder's thread.
    private Duration pause;
    private String failure = "";
    private long reportedDropped;
    private long reportedAtNanos;

    /** @param firstPause after a failure; it doubles with each further one */
    Forwarder(
            SpooledLog log,
            LogTarget target,
            Backlog backlog,
            LogDialer dialer,
            LongSupplier nanos,
            Duration firstPause) {
        this.log = log;
        this.target = target;
        this.backlog = backlog;
        this.dialer = dialer;
        this.nanos = nanos;
        this.firstPause = firstPause;
        this.pause = firstPause;
    }

    void start() {
        thread.start();
    }

    Backlog backlog() {
        return backlog;
    }

    /** Reports the current problem, now and at each change; an empty text if there is none. */
    synchronized void watch(Consumer<String> next) {
        watcher = next;
        next.accept(problem);
    }

    private void run() {
        try {
            while (true) {
                report(failure);
                var extent = log.extent();
                if (backlog.isEmpty()) {
                    log.awaitOther(extent, BETWEEN_COUNTS_NANOS);
                } else {
                    attempt();
                }
            }
        } catch (InterruptedException _) {
            // Closed.
        }
    }

    private void attempt() throws InterruptedException {
        try (var connection = dialer.open(target, log.recipe().origin())) {
            if (!failure.isEmpty()) {
                backlog.keepAtMost(target.maxWaitingBytes());
            }
            deliver(connection);
        } catch (IOException | RuntimeException e) {
            backlog.rewind();
            report("cannot deliver logs to " + target.address() + ": "
                    + (e instanceof UnknownHostException ? "no such host" : e.getMessage()));
            if (closed.await(pause.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new InterruptedException();
            }
            pause = new Backoff(firstPause, MAX_PAUSE).next(pause);
        }
    }

    /** Returns when the connection is no longer useful and no line is unconfirmed. */
    private void deliver(LogConnection connection) throws IOException, InterruptedException {
        var parts = new LineParts(log.recipe().origin().id());
        long opened = nanos.getAsLong();
        long life = target.timing().connection().isZero()
                ? Long.MAX_VALUE
                : target.timing().connection().toNanos();
        var unconfirmed = new ArrayDeque<Unconfirmed>();
        while (true) {
            var extent = log.extent();
            boolean old = nanos.getAsLong() - opened > life;
            var lines = old ? List.<LogLine>of() : backlog.take();
            if (!lines.isEmpty()) {
                if (connection.send(lines.stream().map(parts::next).toList())) {
                    delivered(backlog.taken());
                } else {
                    unconfirmed.add(new Unconfirmed(backlog.taken(), nanos.getAsLong()));
                }
            } else if (!unconfirmed.isEmpty()) {
                log.awaitOther(extent, CONFIRM_DELAY_NANOS);
            } else {
                delivered(backlog.taken());
                if (old || extent.complete()) {
                    return;
                }
                log.awaitOther(extent, BETWEEN_COUNTS_NANOS);
                if (!connection.isOpen()) {
                    return;
                }
            }
            settle(unconfirmed, connection);
        }
    }

    /** Records when the lines before a position were handed to the kernel. */
    private record Unconfirmed(long position, long sinceNanos) {}

    private void settle(Deque<Unconfirmed> unconfirmed, LogConnection connection) throws IOException {
        long now = nanos.getAsLong();
        if (unconfirmed.isEmpty() || now - unconfirmed.getFirst().sinceNanos() < CONFIRM_DELAY_NANOS) {
            return;
        }
        if (connection.flows()) {
            long position = 0;
            while (!unconfirmed.isEmpty() && now - unconfirmed.getFirst().sinceNanos() >= CONFIRM_DELAY_NANOS) {
                position = unconfirmed.removeFirst().position();
            }
            delivered(position);
        } else if (now - unconfirmed.getFirst().sinceNanos()
                > target.timing().write().toNanos()) {
            throw new IOException("the server does not respond");
        }
    }

    private void delivered(long position) throws IOException {
        backlog.delivered(position);
        if (!target.keepsSent()) {
            log.deleteBefore(LogFiles.generation(position));
        }
        pause = firstPause;
        report("");
    }

    private synchronized void report(String now) {
        if (reportedDropped == 0
                || !now.equals(failure)
                || nanos.getAsLong() - reportedAtNanos >= BETWEEN_COUNTS_NANOS) {
            reportedDropped = backlog.dropped();
            reportedAtNanos = nanos.getAsLong();
        }
        failure = now;
        var text = reportedDropped == 0
                ? now
                : String.format(
                        Locale.US,
                        "%s%,d lines were not delivered to %s",
                        now.isEmpty() ? "" : now + "; ",
                        reportedDropped,
                        target.address());
        if (!text.equals(problem)) {
            problem = text;
            LOG.log(
                    text.isEmpty() ? System.Logger.Level.INFO : System.Logger.Level.WARNING,
                    "container {0}: {1}",
                    log.recipe().origin().name(),
                    text.isEmpty() ? "logs are delivered again" : text);
            watcher.accept(text);
        }
    }

    @Override
    public void close() {
        closed.countDown();
        thread.interrupt();
        try {
            var _ = thread.join(Duration.ofSeconds(1));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
