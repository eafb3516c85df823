package dev.muster.manager.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/** Runs consecutive seeds of a simulation for {@code deploy/sim.sh}, and prints progress, failures and a summary. */
public final class Exploration {
    private static final long PROGRESS_SECONDS = 30;

    private final long beginNanos = System.nanoTime();
    private final String command;
    private final long first;
    private final List<Long> failed = new ArrayList<>();
    private long passed;
    private long digest;

    /**
     * The result of one seed.
     *
     * @param digest equal for equal runs
     */
    public record Outcome(long seed, long digest, Optional<Throwable> failure) {}

    private Exploration(String command, long first) {
        this.command = command;
        this.first = first;
    }

    /**
     * Returns whether all seeds passed.
     *
     * @param command what starts this simulation, for the line that says how to repeat a seed
     * @param arguments {@code FIRST --seeds COUNT} or {@code FIRST --minutes COUNT}
     * @param simulation called from several threads
     */
    public static boolean run(String command, String[] arguments, LongFunction<Outcome> simulation)
            throws InterruptedException {
        var exploration = new Exploration(command, Long.parseLong(arguments[0]));
        try (var timer = Executors.newSingleThreadScheduledExecutor()) {
            var _ = timer.scheduleWithFixedDelay(
                    () -> System.err.println(exploration.progress()),
                    PROGRESS_SECONDS,
                    PROGRESS_SECONDS,
                    TimeUnit.SECONDS);
            Seeds.run(exploration.seeds(arguments[1], Long.parseLong(arguments[2])), simulation, exploration::add);
        }
        return exploration.finish();
    }

    private LongStream seeds(String limit, long count) {
        return switch (limit) {
            case "--seeds" -> LongStream.range(first, Math.addExact(first, count));
            case "--minutes" -> LongStream.iterate(first, _ -> elapsed().toMinutes() < count, seed -> seed + 1);
            default -> throw new IllegalArgumentException("unknown option " + limit);
        };
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - beginNanos);
    }

    private synchronized void add(Outcome outcome) {
        digest = digest * 31 + outcome.digest();
        if (outcome.failure().isEmpty()) {
            passed++;
            return;
        }
        failed.add(outcome.seed());
        System.out.println("seed " + outcome.seed() + " failed:");
        outcome.failure().get().printStackTrace(System.out);
    }

    private synchronized String progress() {
        return "%d seeds from %d in %d s: %d passed, %d failed"
                .formatted(passed + failed.size(), first, elapsed().toSeconds(), passed, failed.size());
    }

    private synchronized boolean finish() {
        System.out.println(progress() + " (digest " + Long.toHexString(digest) + ")");
        for (long seed : failed) {
            System.out.println("to repeat the failed seed: " + command + " --seeds 1 --from " + seed);
        }
        return failed.isEmpty();
    }
}
