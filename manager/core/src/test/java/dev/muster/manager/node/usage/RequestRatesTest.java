package dev.muster.manager.node.usage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Ids;
import dev.muster.api.RouteTraffic;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestRatesTest {
    @ParameterizedTest
    @CsvSource({"5, 480, 6000", "5, 320, 4000", "5, 400, 0", "1, 80, 2000"})
    void aRateUsesTheTimeOfTheCountsIfEachHeartbeatHasSome(int periodSeconds, int requests, int spanMillis) {
        var period = Duration.ofSeconds(periodSeconds);
        var traffic = RouteTraffic.newBuilder()
                .setServiceId("web")
                .setRequests(requests)
                .setSpanMs(spanMillis);
        var rates = new RequestRates();
        var sums = new HashMap<>(Map.of(Ids.number("web"), 0.0));

        rates.report(period.toNanos(), period, true, List.of(traffic.build()));
        rates.addTo(sums);

        assertThat(sums.values()).containsExactly(80.0);
    }
}
