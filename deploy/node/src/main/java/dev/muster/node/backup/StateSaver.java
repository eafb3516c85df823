package dev.muster.node.backup;

import dev.muster.manager.assembly.ManagerNode;
import dev.muster.manager.assembly.recovery.StateSaves;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.node.host.Host;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs {@link StateSaves} for as long as one manager runs, on a virtual thread of its own. Thread-safe. */
public final class StateSaver implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(StateSaver.class.getName());
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    /** The pause after other managers did not answer. */
    private static final Duration RETRY = Duration.ofSeconds(30);

    /** Longer than restic gets to end. */
    private static final Duration CLOSING_TIMEOUT = Duration.ofSeconds(10);

    /** A little less than the command waits. */
    private static final Duration SEND_TIMEOUT = Duration.ofMinutes(4);

    private final ManagerNode manager;
    private final StateSaves saves;
    private final BlockingQueue<FutureTask<Optional<String>>> requests = new LinkedBlockingQueue<>(4);
    private final Thread thread = Thread.ofVirtual().name("state-saver").unstarted(this::run);
    private volatile boolean closed;

    private StateSaver(Host host, ManagerNode manager, String nodeId) {
        this.manager = manager;
        this.saves = new StateSaves(
                manager.saved(),
                manager.control().stateRecords(),
                new ResticRepositories(host.options().dataDir, nodeId)::send,
                nodeId,
                host.facts().hostname(),
                host.sources().clock());
    }

    public static StateSaver start(Host host, ManagerNode manager, String nodeId) {
        var saver = new StateSaver(host, manager, nodeId);
        saver.thread.start();
        manager.sendStateWith(saver::send);
        return saver;
    }

    private void run() {
        try {
            for (var pause = POLL_INTERVAL; !closed; pause = pass()) {
                var request = requests.poll(pause.toMillis(), TimeUnit.MILLISECONDS);
                if (request != null) {
                    request.run();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the pause until the next pass. */
    private Duration pass() {
        try {
            if (!closed && manager.leaderless().isEmpty()) {
                saves.pass(manager.states().current(), manager.leads());
            }
            return POLL_INTERVAL;
        } catch (RuntimeException e) {
            // The loss of the majority is reported elsewhere.
            var level = closed || e instanceof ControlFailure ? System.Logger.Level.DEBUG : System.Logger.Level.WARNING;
            LOG.log(level, "cannot save the state, retrying: {0}", e);
            return RETRY;
        }
    }

    /** Sends the state to the backup target now; throws {@link ControlFailure}. */
    public void send() {
        var request = new FutureTask<>(saves::send);
        if (closed || !requests.offer(request)) {
            throw ControlFailure.unavailable("this manager cannot send the state now: try again");
        }
        try {
            request.get(SEND_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).ifPresent(why -> {
                throw ControlFailure.precondition(why);
            });
        } catch (ExecutionException e) {
            throw e.getCause() instanceof ControlFailure failure ? failure : new IllegalStateException(e);
        } catch (TimeoutException | CancellationException _) {
            throw ControlFailure.unavailable(
                    "the state has not been sent yet: 'muster backup target' shows when it is");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ControlFailure.unavailable("the request was interrupted");
        }
    }

    /** Waits for the thread, so that it writes nothing into a directory that is being deleted. */
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        try {
            var _ = thread.join(CLOSING_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        requests.forEach(request -> request.cancel(false));
    }
}
