package dev.muster.api.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.muster.api.Latencies;
import java.util.List;
import org.junit.jupiter.api.Test;

class LatencyHistogramTest {
    @Test
    void aPercentileIsCloseToTheTruth() {
        for (long millis = 0; millis < 120_000; millis += 1 + millis / 50) {
            var histogram = new LatencyHistogram();
            histogram.add(millis, 94);
            histogram.add(130_000, 6);
            var sent = LatencyHistogram.of(histogram.toMessage());

            assertThat(sent.percentile(50)).isCloseTo((double) millis, within(millis * 0.063));
            assertThat(sent.percentile(95)).isGreaterThan(120_000);
        }
    }

    @Test
    void leavesOutWhatMakesNoSense() {
        var broken = Latencies.newBuilder()
                .addAllBuckets(List.of(-1, 500, 1, 2, 3, 4))
                .addAllRequests(List.of(1f, 1f, Float.NaN, -1f, Float.POSITIVE_INFINITY));

        assertThat(LatencyHistogram.of(broken.build()).percentile(50)).isNaN();
    }
}
