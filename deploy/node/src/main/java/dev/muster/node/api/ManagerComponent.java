package dev.muster.node.api;

import dev.muster.api.Kind;
import dev.muster.manager.state.ClusterStates;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Keeps a component running for as long as this node is a manager. The component is updated every few seconds, and
 * immediately when the cluster's own settings change. One virtual thread.
 */
final class ManagerComponent implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(ManagerComponent.class.getName());

    /** The interval between checks whether this node has become a manager or is no longer one. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    /** The empty states that a node follows while it is not a manager. */
    private final ClusterStates noStates = new ClusterStates();

    private final LongSupplier nanoTime;
    private final Supplier<Optional<ClusterStates>> manager;
    private final Consumer<ClusterStates> reconcile;
    private final Runnable end;
    private final Thread thread;

    /**
     * Does nothing before {@link #start}. One thread calls the component.
     *
     * @param manager the states of this node's manager; empty while it is not a manager
     * @param reconcile brings the component up to date; the states have no cluster if the node is not a manager
     * @param end called when this node's manager has stopped or was replaced by a new one
     */
    ManagerComponent(
            String name,
            LongSupplier nanoTime,
            Supplier<Optional<ClusterStates>> manager,
            Consumer<ClusterStates> reconcile,
            Runnable end) {
        this.nanoTime = nanoTime;
        this.manager = manager;
        this.reconcile = reconcile;
        this.end = end;
        this.thread = Thread.ofVirtual().name(name).unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    private void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                follow(source());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            end.run();
        }
    }

    private ClusterStates source() {
        return manager.get().orElse(noStates);
    }

    private void follow(ClusterStates states) throws InterruptedException {
        try (var updates = states.subscribe()) {
            boolean failing = false;
            while (source().equals(states)) {
                try {
                    reconcile.accept(states);
                    failing = false;
                } catch (RuntimeException e) {
                    if (!failing) {
                        LOG.log(System.Logger.Level.ERROR, thread.getName() + " is not up to date; retrying", e);
                    }
                    failing = true;
                }
                awaitChange(updates);
            }
        } finally {
            end.run();
        }
    }

    /** Returns immediately when clients or the root may have changed. */
    private void awaitChange(ClusterStates.Subscription updates) throws InterruptedException {
        long deadline = nanoTime.getAsLong() + POLL_INTERVAL.toNanos();
        for (long left = POLL_INTERVAL.toNanos(); left > 0; left = deadline - nanoTime.getAsLong()) {
            var update = updates.await(Duration.ofNanos(left));
            if (update.filter(one -> one.touched().touches(Kind.KIND_CLUSTER)).isPresent()) {
                return;
            }
        }
    }

    /** Waits until the thread has ended, if it was ever started. */
    @Override
    public void close() {
        if (!thread.isAlive()) {
            return;
        }
        thread.interrupt();
        try {
            var _ = thread.join(POLL_INTERVAL);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
