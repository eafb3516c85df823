package dev.muster.worker.agent;

import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/** Decides which manager an agent tries next, and how long it waits before that. Not thread-safe. */
public final class ManagerSearch {
    /** Swarm's timeout for registration. */
    public static final Duration REGISTRATION_TIMEOUT = Duration.ofSeconds(5);

    private final ManagerDirectory directory;
    private final ReconnectPauses backoff;
    private final LongSupplier nanoClock;
    private boolean registered;
    private long registeredNanos;

    /** @param seeds addresses that are always tried first, such as a manager on this host */
    public ManagerSearch(List<String> seeds, LongSupplier nanoClock, RandomGenerator random) {
        this(new ManagerDirectory(seeds), new ReconnectPauses(random), nanoClock);
    }

    ManagerSearch(ManagerDirectory directory, ReconnectPauses backoff, LongSupplier nanoClock) {
        this.directory = directory;
        this.backoff = backoff;
        this.nanoClock = nanoClock;
    }

    /** The address for the next attempt. */
    public String next() {
        return directory.next();
    }

    /** The attempt has become a session. */
    public void registered() {
        directory.connected();
        registered = true;
        registeredNanos = nanoClock.getAsLong();
    }

    /** The attempt or its session has failed. Returns the pause before the next attempt. */
    public Duration failed(LinkFailure failure) {
        boolean lost = registered;
        registered = false;
        // When sessions keep failing quickly, the pause between them grows.
        if (lost && nanoClock.getAsLong() - registeredNanos > ReconnectPauses.MAX_DURATION.toNanos()) {
            backoff.reset();
        }
        if (failure.leader().filter(directory::follow).isPresent()) {
            return backoff.beforeFollowing();
        }
        if (failure.refused()) {
            backoff.slowDown();
        }
        var pause = failure.electing() ? backoff.pause(ReconnectPauses.ELECTION) : backoff.pause();
        return lost && pause.compareTo(ReconnectPauses.AFTER_LOSS) < 0 ? backoff.afterLoss() : pause;
    }

    /** The attempt has failed for a reason on this node. Returns the pause before the next attempt. */
    Duration failedHere() {
        registered = false;
        return backoff.pause();
    }
}
