package dev.muster.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.stream.LongStream;

/**
 * Histograms of durations. They have only a few fixed buckets, because each bucket is a series in Prometheus for each
 * set of labels.
 */
public final class Histograms {
    /** For answers from a disk or another host. */
    public static final Histograms QUICK = new Histograms(1, 2, 5, 10, 25, 50, 100, 250, 500, 1000, 2500);
    /** For operations that fetch, copy or wait. */
    public static final Histograms SLOW =
            new Histograms(100, 250, 500, 1000, 2500, 5000, 10_000, 30_000, 60_000, 300_000);
    /** For histograms with many sets of labels. */
    public static final Histograms COARSE = new Histograms(10, 100, 1000, 10_000);
    /** Docker's buckets, for metrics that are compared with Docker's. */
    public static final Histograms DOCKERS = new Histograms(5, 10, 25, 50, 100, 250, 500, 1000, 2500, 5000, 10_000);

    private final Duration[] buckets;

    private Histograms(long... bucketMillis) {
        this.buckets = LongStream.of(bucketMillis).mapToObj(Duration::ofMillis).toArray(Duration[]::new);
    }

    /**
     * Returns the histogram of that name, and creates it if necessary.
     *
     * @param name with dots, and without the unit, which is seconds
     * @param labels names and values, alternating
     */
    public Timer of(MeterRegistry meters, String name, String help, String... labels) {
        return Timer.builder(name)
                .description(help)
                .serviceLevelObjectives(buckets)
                .tags(labels)
                .register(meters);
    }
}
