package dev.muster.manager.node.usage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.RouteTraffic;
import dev.muster.api.ServiceTraffic;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TrafficWindowTest {
    private final TrafficWindow window = new TrafficWindow();
    private int second = 1000;

    private static RouteTraffic traffic(String service, long requests, long errors, int millis) {
        return RouteTraffic.newBuilder()
                .setServiceId(service)
                .setRequests(requests)
                .setErrors(errors)
                .setLatencyMs(millis)
                .build();
    }

    private Map<String, ServiceTraffic> after(int seconds, RouteTraffic... reports) {
        for (int end = second + seconds; second < end; second += 5) {
            window.report(second, second + 16, List.of(reports));
        }
        return window.rates(second);
    }

    @Test
    void addsUpReportsAndWeighsLatencyByRequests() {
        assertThat(after(90, traffic("web", 45, 5, 10), traffic("web", 5, 0, 110)))
                .isEqualTo(Map.of(
                        "web",
                        ServiceTraffic.newBuilder()
                                .setRequestsPerSecond(10)
                                .setErrorsPerSecond(1)
                                .setLatencyMs(20)
                                .build()));
        assertThat(after(30).get("web").getRequestsPerSecond()).isEqualTo(5);
        assertThat(after(30)).isEmpty();
    }

    @Test
    void theLatestRequestsShowARecovery() {
        assertThat(after(60, traffic("web", 10, 10, 1)).get("web").getRecovered())
                .isFalse();
        assertThat(after(10, traffic("web", 10, 0, 1)).get("web").getRecovered())
                .isTrue();
    }

    @Test
    void countsOnlyTheTimeInWhichHeartbeatsArrived() {
        after(60, traffic("web", 500, 0, 1));
        second += 20;
        assertThat(window.rates(second)).isEmpty();
        assertThat(after(10, traffic("web", 50, 0, 1)).get("web").getRequestsPerSecond())
                .isEqualTo(10);
    }

    @Test
    void keepsNoSenselessReportsAndNotTooMany() {
        assertThat(after(10, traffic("a", -1, 0, 0), traffic("b", 0, 1, 0), traffic("c".repeat(65), 1, 0, 0)))
                .isEmpty();
        var many = IntStream.rangeClosed(0, TrafficWindow.MAX_SERVICES).mapToObj(i -> traffic("s" + i, 1, 0, 0));
        assertThat(after(5, many.toArray(RouteTraffic[]::new))).hasSize(TrafficWindow.MAX_SERVICES);
    }
}
