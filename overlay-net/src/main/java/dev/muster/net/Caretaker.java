package dev.muster.net;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Checks every few seconds that links and rules are intact, and repairs them. Administrators restart firewalls and
 * delete links that they do not know. Each duty takes the lock separately, so a starting container waits for at most
 * one duty.
 */
final class Caretaker implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Caretaker.class.getName());

    private static final Duration PAUSE = Duration.ofSeconds(3);

    /** The number of rounds in half a minute, which is as long as a task waits for its networks. */
    private static final int ROUNDS = 10;

    /** With this pause, a repair still ends within 10 s. */
    private static final Duration LONG_PAUSE = Duration.ofSeconds(6);

    private final ReentrantLock lock;
    private final Condition closing;
    private final LongSupplier nanoClock;
    private final Supplier<List<Duty>> duties;
    private Map<String, Failure> failures = Map.of();
    private boolean closed;

    /**
     * One part to check.
     *
     * @param hopeless gets the reason when the repair has failed for {@link #ROUNDS} rounds in a row, and again after
     *     as many more
     */
    record Duty(String what, Look look, Consumer<String> hopeless) {
        Duty(String what, Look look) {
            this(what, look, why -> {});
        }
    }

    /** Checks and repairs one part. Returns true if anything was wrong. */
    @FunctionalInterface
    interface Look {
        boolean run();
    }

    /** The number of failed rounds in a row, and the last reason. */
    private record Failure(int rounds, String why) {}

    /** @param duties called under the lock, before each round */
    Caretaker(ReentrantLock lock, LongSupplier nanoClock, Supplier<List<Duty>> duties) {
        this.lock = lock;
        this.closing = lock.newCondition();
        this.nanoClock = nanoClock;
        this.duties = duties;
    }

    void start() {
        Thread.ofVirtual().name("network-caretaker").start(this::run);
    }

    private void run() {
        long pause = PAUSE.toNanos();
        try {
            while (true) {
                List<Duty> round;
                lock.lock();
                try {
                    long left = pause;
                    while (left > 0 && !closed) {
                        left = closing.awaitNanos(left);
                    }
                    round = closed ? List.of() : duties.get();
                } finally {
                    lock.unlock();
                }
                var worked = perform(round);
                if (worked.isEmpty()) {
                    return;
                }
                pause = pauseAfter(Duration.ofNanos(worked.getAsLong())).toNanos();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * The checks aim at a hundredth of one processor. They take more to keep their interval, but never more than a
     * tenth.
     */
    static Duration pauseAfter(Duration worked) {
        long longest = Math.max(LONG_PAUSE.toNanos(), 10 * worked.toNanos());
        return Duration.ofNanos(Math.clamp(100 * worked.toNanos(), PAUSE.toNanos(), longest));
    }

    /**
     * Runs a round and returns its duration in nanoseconds, without the time spent waiting for the lock. Empty once
     * this is closed.
     */
    OptionalLong perform(List<Duty> round) {
        var failed = new HashMap<String, Failure>();
        long worked = 0;
        for (var duty : round) {
            lock.lock();
            try {
                if (closed) {
                    return OptionalLong.empty();
                }
                long start = nanoClock.getAsLong();
                look(duty).ifPresent(failure -> failed.put(duty.what, failure));
                worked += nanoClock.getAsLong() - start;
            } finally {
                lock.unlock();
            }
        }
        failures = failed;
        lock.lock();
        try {
            return closed ? OptionalLong.empty() : OptionalLong.of(worked);
        } finally {
            lock.unlock();
        }
    }

    /** Runs a duty, and returns the failure if the repair did not succeed. */
    private Optional<Failure> look(Duty duty) {
        try {
            if (duty.look.run()) {
                LOG.log(System.Logger.Level.WARNING, "{0}: repaired a changed or missing part", duty.what);
            }
            return Optional.empty();
        } catch (RuntimeException e) {
            return Optional.of(failed(duty, String.valueOf(e.getMessage())));
        }
    }

    private Failure failed(Duty duty, String why) {
        var before = failures.getOrDefault(duty.what, new Failure(0, ""));
        if (!why.equals(before.why)) {
            LOG.log(System.Logger.Level.WARNING, "{0}: cannot be repaired, trying again: {1}", duty.what, why);
        }
        if ((before.rounds + 1) % ROUNDS == 0) {
            duty.hopeless.accept(why);
        }
        return new Failure(before.rounds + 1, why);
    }

    /** Must be called under the lock. */
    @Override
    public void close() {
        closed = true;
        closing.signalAll();
    }
}
