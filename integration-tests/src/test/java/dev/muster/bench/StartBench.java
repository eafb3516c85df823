package dev.muster.bench;

import dev.muster.host.Sleep;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Measures the time from a request to running containers: 1, 10 and 20 replicas with the image present, scaling 10 to
 * 20, a rolling update of 20, and removing 20. The same work runs on each endpoint in turn; the first is the one that
 * the others are compared with.
 */
final class StartBench {
    private static final int[] COUNTS = {1, 10, 20};
    private static final Duration BOUND = Duration.ofMinutes(2);

    /**
     * Frequent polling takes time from an endpoint's work. Start times are read from the tasks' records, so polls can
     * be rare; the end of the last task can be found only by polling.
     */
    private static final Duration START_POLL = Duration.ofMillis(500);

    private static final Duration END_POLL = Duration.ofMillis(50);

    /**
     * The machine is quiet when its processors were idle for this share of this time: longer than the half second that the daemon
     * rests before it clears away what has ended.
     */
    private static final double QUIET_SHARE = 0.8;

    private static final Duration QUIET = Duration.ofMillis(700);
    private static final Duration MAX_SETTLING = Duration.ofSeconds(4);

    private final InstantSource clock;
    private final LongSupplier nanoClock;
    private final PrintStream out;

    /** @param clock the one that the endpoints' hosts have too */
    StartBench(InstantSource clock, LongSupplier nanoClock, PrintStream out) {
        this.clock = clock;
        this.nanoClock = nanoClock;
        this.out = out;
    }

    /** Something to be asked of an endpoint. */
    @FunctionalInterface
    private interface Question<T> {
        T ask() throws IOException;
    }

    @FunctionalInterface
    private interface Request {
        void send() throws IOException;
    }

    /**
     * Every round is run on each side in turn, since a machine's speed changes with time: ratios are taken within a round.
     *
     * @param baseline the runtime of the first endpoint
     * @param rounds how often each figure is taken; medians are printed
     */
    void run(ContainerdBaseline baseline, List<Endpoint> endpoints, int rounds)
            throws IOException, InterruptedException {
        Map<String, Rounds> sides = new LinkedHashMap<>();
        sides.put("containerd", new Rounds());
        endpoints.forEach(endpoint -> sides.put(endpoint.name(), new Rounds()));
        // The first round warms all sides up and is not counted.
        for (int round = 0; round <= rounds; round++) {
            boolean counts = round > 0;
            Map<String, Double> bare = new TreeMap<>();
            for (int count : COUNTS) {
                settle();
                bare.put("start." + count, baseline.round(count));
            }
            sides.get("containerd").add(bare, counts);
            for (Endpoint endpoint : endpoints) {
                sides.get(endpoint.name()).add(round(endpoint, "bench" + round), counts);
            }
        }
        String own = endpoints.getFirst().name();
        sides.forEach((side, figures) -> figures.medians()
                .forEach((name, seconds) -> figure(side + "." + name, seconds, "s", "median of " + rounds)));
        sides.forEach((side, figures) -> {
            if (!side.equals(own)) {
                sides.get(own)
                        .ratiosTo(figures)
                        .forEach((name, ratio) -> figure("ratio." + side + "." + name, ratio, "x", own + " / " + side));
            }
        });
    }

    /** The figures of one side, by name, in the order of the rounds. */
    private record Rounds(Map<String, List<Double>> figures) {
        Rounds() {
            this(new TreeMap<>());
        }

        void add(Map<String, Double> round, boolean counts) {
            if (counts) {
                round.forEach((name, seconds) ->
                        figures.computeIfAbsent(name, n -> new ArrayList<>()).add(seconds));
            }
        }

        Map<String, Double> medians() {
            Map<String, Double> medians = new TreeMap<>();
            figures.forEach((name, all) -> medians.put(name, median(all)));
            return medians;
        }

        /** The ratios of the figures that both sides have. */
        Map<String, Double> ratiosTo(Rounds others) {
            Map<String, Double> ratios = new TreeMap<>();
            others.figures.forEach((name, theirs) -> {
                List<Double> ours = figures.get(name);
                ratios.put(
                        name,
                        median(IntStream.range(0, theirs.size())
                                .mapToObj(round -> ours.get(round) / theirs.get(round))
                                .toList()));
            });
            return ratios;
        }

        private static double median(List<Double> all) {
            return all.stream().sorted().toList().get(all.size() / 2);
        }
    }

    private Map<String, Double> round(Endpoint endpoint, String service) throws IOException {
        Map<String, Double> figures = new TreeMap<>();
        for (int count : COUNTS) {
            String name = service + "n" + count;
            figures.put(
                    "start." + count,
                    untilRunning(() -> endpoint.create(name, count), () -> endpoint.running(name, "1"), count));
            if (count == 10) {
                figures.put(
                        "scale.10-20",
                        untilRunning(() -> endpoint.scale(name, 20), () -> endpoint.running(name, "1"), 20));
            }
            if (count == 20) {
                figures.put(
                        "update.20",
                        untilRunning(() -> endpoint.update(name, "2"), () -> endpoint.running(name, "2"), 20));
            }
            if (count == 20) {
                settle();
            }
            double gone = untilEnded(() -> endpoint.remove(name), () -> endpoint.alive(name) == 0);
            if (count == 20) {
                figures.put("remove.20", gone);
            }
        }
        return figures;
    }

    /**
     * Waits until what the last step left behind is cleared away: containers are removed after their end has been
     * reported. A machine with much other work never becomes quiet; then the next figure mostly reflects that work, and
     * a line of output says so.
     */
    private void settle() throws IOException {
        long begin = nanoClock.getAsLong();
        while (nanoClock.getAsLong() - begin < MAX_SETTLING.toNanos()) {
            long[] before = ProcessorTime.read();
            Sleep.sleep(QUIET);
            if (ProcessorTime.idleShare(before, ProcessorTime.read()) >= QUIET_SHARE) {
                return;
            }
        }
        System.err.println("the machine is busy with something else: the next figure is too large");
    }

    /**
     * Seconds from just before the request, on a quiet machine, until the last of the given number of tasks is running.
     */
    private double untilRunning(Request request, Question<List<Instant>> running, int count) throws IOException {
        settle();
        Instant begin = clock.instant();
        request.send();
        List<Instant> all = await(running, seen -> seen.size() == count, START_POLL);
        return Duration.between(begin, Collections.max(all)).toNanos() / 1e9;
    }

    /** Seconds from just before the request until the end is seen. */
    private double untilEnded(Request request, Question<Boolean> ended) throws IOException {
        long begin = nanoClock.getAsLong();
        request.send();
        await(ended, seen -> seen, END_POLL);
        return (nanoClock.getAsLong() - begin) / 1e9;
    }

    /** Asks each time that {@code pause} has passed. */
    private <T> T await(Question<T> question, Predicate<T> enough, Duration pause) throws IOException {
        long begin = nanoClock.getAsLong();
        while (true) {
            Sleep.sleep(pause);
            T answer = question.ask();
            if (enough.test(answer)) {
                return answer;
            }
            if (nanoClock.getAsLong() - begin > BOUND.toNanos()) {
                throw new IOException("not reached within " + BOUND);
            }
        }
    }

    private void figure(String name, double value, String unit, String context) {
        out.printf(Locale.ROOT, "%s\t%.3f\t%s\t%s%n", name, value, unit, context);
    }
}
