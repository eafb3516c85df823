package dev.muster.net.repair;

import dev.muster.api.NodeProblem;
import java.time.Duration;
import java.util.ArrayList;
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
 * delete links that they do not know. Each check takes the lock separately, so a starting container waits for at most
 * one check.
 */
public final class RepairLoop implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(RepairLoop.class.getName());

    private static final Duration PAUSE = Duration.ofSeconds(3);

    /** The number of rounds in half a minute, which is as long as a task waits for its networks. */
    private static final int ROUNDS = 10;

    /** With this pause, a repair still ends within 10 s. */
    private static final Duration LONG_PAUSE = Duration.ofSeconds(6);

    private final ReentrantLock lock;
    private final Condition closing;
    private final LongSupplier nanoClock;
    private final Supplier<List<Check>> checks;
    private final Problems problems;

    /** For each part, the number of failed rounds in a row. */
    private Map<Part, Integer> failures = Map.of();

    private boolean closed;

    /**
     * One part to check.
     *
     * @param onRepeatedFailure gets the reason when the repair has failed for {@link #ROUNDS} rounds in a row, and again after
     *     as many more
     */
    public record Check(Part part, Repair repair, Consumer<String> onRepeatedFailure) {
        public Check(Part part, Repair repair) {
            this(part, repair, why -> {});
        }
    }

    /** Checks and repairs one part. Returns true if anything was wrong. */
    @FunctionalInterface
    public interface Repair {
        boolean run();
    }

    /** Calls {@code checks} under the lock, before each round. */
    public RepairLoop(ReentrantLock lock, LongSupplier nanoClock, Supplier<List<Check>> checks, Problems problems) {
        this.problems = problems;
        this.lock = lock;
        this.closing = lock.newCondition();
        this.nanoClock = nanoClock;
        this.checks = checks;
    }

    public void start() {
        Thread.ofVirtual().name("network-repair").start(this::run);
    }

    private void run() {
        long pause = PAUSE.toNanos();
        try {
            while (true) {
                List<Check> round;
                lock.lock();
                try {
                    long left = pause;
                    while (left > 0 && !closed) {
                        left = closing.awaitNanos(left);
                    }
                    round = closed ? List.of() : checks.get();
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
    OptionalLong perform(List<Check> round) {
        var failed = new HashMap<Part, Integer>();
        var found = new ArrayList<NodeProblem>();
        long worked = 0;
        for (var check : round) {
            lock.lock();
            try {
                if (closed) {
                    return OptionalLong.empty();
                }
                long start = nanoClock.getAsLong();
                repair(check).ifPresent(why -> {
                    found.add(check.part.failed(why));
                    failed.put(check.part, failed(check, why));
                });
                worked += nanoClock.getAsLong() - start;
            } finally {
                lock.unlock();
            }
        }
        failures = failed;
        problems.found(Problems.Source.CHECKS, found);
        lock.lock();
        try {
            return closed ? OptionalLong.empty() : OptionalLong.of(worked);
        } finally {
            lock.unlock();
        }
    }

    /** Runs a check, and returns the reason if the repair did not succeed. */
    private Optional<String> repair(Check check) {
        try {
            if (check.repair.run()) {
                LOG.log(System.Logger.Level.WARNING, "{0}: repaired a changed or missing part", check.part.name());
            }
            return Optional.empty();
        } catch (RuntimeException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private int failed(Check check, String why) {
        int rounds = failures.getOrDefault(check.part, 0) + 1;
        if (rounds % ROUNDS == 0) {
            check.onRepeatedFailure.accept(why);
        }
        return rounds;
    }

    /** Must be called under the lock. */
    @Override
    public void close() {
        closed = true;
        closing.signalAll();
    }
}
