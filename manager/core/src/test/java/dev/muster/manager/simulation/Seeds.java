package dev.muster.manager.simulation;

import java.util.ArrayDeque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/** Chooses and runs the seeds of a simulation. */
public final class Seeds {
    /** The first seed of a test. Each value of {@code muster.seed} has a thousand seeds of its own. */
    public static final long FIRST = Long.getLong("muster.seed", 1) * 1000;

    private Seeds() {}

    /** The number of seeds that a test runs: {@code muster.seeds} if it is set. */
    public static int count(int usual) {
        return Integer.getInteger("muster.seeds", usual);
    }

    /**
     * Runs as many seeds in parallel as there are processors.
     *
     * @param seeds read only shortly before they run, so the stream may end at a deadline
     * @param each told of each result, in order, on the caller's thread
     */
    public static <T> void run(LongStream seeds, LongFunction<T> simulation, Consumer<T> each)
            throws InterruptedException {
        int processors = Runtime.getRuntime().availableProcessors();
        // Virtual threads: what a run's fibers hand to each other stays on one carrier for the most part.
        try (var threads = Executors.newFixedThreadPool(
                processors, Thread.ofVirtual().name("run-", 0).factory())) {
            var pending = new ArrayDeque<Future<T>>();
            for (var next = seeds.iterator(); next.hasNext(); ) {
                long seed = next.nextLong();
                pending.add(threads.submit(() -> simulation.apply(seed)));
                if (pending.size() >= 2 * processors) {
                    each.accept(pending.remove().get());
                }
            }
            for (var result : pending) {
                each.accept(result.get());
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        }
    }
}
