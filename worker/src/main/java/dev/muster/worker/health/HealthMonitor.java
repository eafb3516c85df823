package dev.muster.worker.health;

import dev.muster.host.StateLock;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Runs the health checks of all containers of a node: one thread schedules the probes, and each probe has a thread of
 * its own. At most one probe per container at a time. Thread-safe.
 *
 * <p>{@link #pass} is one bounded step that takes the time as an argument; the thread only calls it.
 */
public final class HealthMonitor implements AutoCloseable {
    private static final Logger LOG = System.getLogger(HealthMonitor.class.getName());
    private static final long IDLE_NANOS = Duration.ofHours(1).toNanos();

    private final LongSupplier nanoClock;
    private final InstantSource clock;
    private final Executor probes;
    private final StateLock lock = new StateLock();
    private final Set<HealthWatch> watches = new HashSet<>();
    private boolean closed;

    HealthMonitor(LongSupplier nanoClock, InstantSource clock, Executor probes) {
        this.nanoClock = nanoClock;
        this.clock = clock;
        this.probes = probes;
    }

    /** Starts a monitor with its own thread, which runs until the monitor is closed. */
    public static HealthMonitor start(LongSupplier nanoClock, InstantSource clock) {
        var monitor = new HealthMonitor(
                nanoClock,
                clock,
                probe -> Thread.ofVirtual().name("health-probe").start(probe));
        Thread.ofVirtual().name("health-monitor").start(monitor::run);
        return monitor;
    }

    /**
     * Begins to check a container.
     *
     * @param runningFor how long it has been running
     * @param state what is known so far, as of a container that an earlier process started
     * @param listener called after each probe that changed the state; must return quickly
     */
    public HealthWatch watch(
            HealthCheck check, Duration runningFor, HealthState state, Prober prober, Consumer<HealthState> listener) {
        try (var _ = lock.hold()) {
            long now = nanoClock.getAsLong();
            var watch = new HealthWatch(this, check, prober, listener, now - runningFor.toNanos(), state);
            watch.dueNanos = now + state.delay(runningFor, check).toNanos();
            watches.add(watch);
            lock.signalAll();
            return watch;
        }
    }

    /**
     * Call it repeatedly while the runtime does not answer. The health of each container is then unknown until it passes a
     * probe, which does not wait for a long interval.
     */
    public void runtimeFails(String why) {
        try (var _ = lock.hold()) {
            long soon = nanoClock.getAsLong() + HealthWatch.RETRY_PAUSE.toNanos();
            for (var watch : watches) {
                watch.runtimeFails(why);
                watch.dueNanos = watch.dueNanos - soon < 0 ? watch.dueNanos : soon;
            }
            lock.signalAll();
        }
    }

    private void run() {
        try (var _ = lock.hold()) {
            while (!closed) {
                lock.awaitSignal(Duration.ofNanos(pass(nanoClock.getAsLong())));
            }
        } catch (InterruptedException e) {
            // This thread is interrupted only when the process ends.
            LOG.log(Level.DEBUG, "health monitor interrupted");
        }
    }

    /** Starts the probes that are due; returns after how many nanoseconds to call again. */
    long pass(long nowNanos) {
        try (var _ = lock.hold()) {
            for (var watch : Set.copyOf(watches)) {
                if (!watch.underWay && watch.dueNanos - nowNanos <= 0) {
                    watch.underWay = true;
                    probes.execute(() -> probe(watch));
                }
            }
            long wait = IDLE_NANOS;
            for (var watch : watches) {
                if (!watch.underWay) {
                    wait = Math.min(wait, watch.dueNanos - nowNanos);
                }
            }
            return Math.max(wait, 0);
        }
    }

    private void probe(HealthWatch watch) {
        long startNanos;
        try (var _ = lock.hold()) {
            if (watch.closed) {
                return;
            }
            watch.probing = Thread.currentThread();
            startNanos = nanoClock.getAsLong();
        }
        var start = clock.instant();
        try {
            var outcome = watch.probe(Duration.ofNanos(startNanos - watch.startedNanos));
            finished(watch, outcome, start, startNanos);
        } catch (InterruptedException e) {
            LOG.log(Level.DEBUG, "a probe was aborted: its watch has been closed");
        }
    }

    private void finished(HealthWatch watch, HealthWatch.Outcome outcome, java.time.Instant start, long startNanos) {
        HealthState state;
        boolean changed;
        try (var _ = lock.hold()) {
            watch.underWay = false;
            watch.probing = null;
            if (watch.closed) {
                return;
            }
            long now = nanoClock.getAsLong();
            changed =
                    watch.finished(outcome, start, clock.instant(), Duration.ofNanos(startNanos - watch.startedNanos));
            state = watch.state;
            watch.dueNanos = now
                    + watch.delay(Duration.ofNanos(now - watch.startedNanos)).toNanos();
            lock.signalAll();
        }
        if (changed) {
            watch.notifyListener(state);
        }
    }

    void forget(HealthWatch watch) {
        try (var _ = lock.hold()) {
            watch.closed = true;
            watches.remove(watch);
            var thread = watch.probing;
            if (thread != null && thread != Thread.currentThread()) {
                thread.interrupt();
            }
        }
    }

    <T> T locked(Supplier<T> read) {
        return lock.read(read);
    }

    /** Ends all checks. */
    @Override
    public void close() {
        try (var _ = lock.hold()) {
            closed = true;
            Set.copyOf(watches).forEach(this::forget);
            lock.signalAll();
        }
    }
}
