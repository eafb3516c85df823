package dev.muster.worker.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.muster.net.plan.Balance;
import dev.muster.net.plan.CanaryShare;
import dev.muster.net.plan.Ipv4;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerWeightsTest {
    @ParameterizedTest
    @CsvSource({"1, 1, 99", "1, 2, 99", "3, 7, 99", "100, 100, 99", "1, 200, 56"})
    void canariesGetTheirShareWithinHaproxysWeights(int canaries, int stable, int maxPercent) {
        var tasks = IntStream.range(0, canaries + stable)
                .mapToObj(i -> Ipv4.parse("10.0.0." + i))
                .toList();
        for (int percent = 1; percent < 100; percent++) {
            var share = new CanaryShare(Set.copyOf(tasks.subList(0, canaries)), percent);

            var weights = ServerWeights.of(new Balance.Target(Set.copyOf(tasks), 0, share));

            assertThat(weights.values()).allMatch(weight -> weight >= 1 && weight <= 256);
            assertThat(100.0
                            * canaries
                            * weights.get("10.0.0.0")
                            / weights.values().stream().reduce(0, Integer::sum))
                    .isCloseTo(Math.min(percent, maxPercent), withinPercentage(1));
        }
    }
}
