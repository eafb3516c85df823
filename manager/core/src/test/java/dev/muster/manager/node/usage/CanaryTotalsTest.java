package dev.muster.manager.node.usage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.CanaryCounts;
import dev.muster.api.CanaryStatus;
import dev.muster.api.HeartbeatRequest;
import dev.muster.api.RouteTraffic;
import dev.muster.api.Service;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class CanaryTotalsTest {
    private final UsageStore store = new UsageStore(() -> 0);
    private final CanaryTotals totals = store.countCanaries();

    private static CanaryCounts counts(long times) {
        return CanaryCounts.newBuilder()
                .setRequests(2 * times)
                .setErrors(times)
                .setStableRequests(9 * times)
                .setStableErrors(3 * times)
                .build();
    }

    private void report(int run, long times) {
        var traffic = RouteTraffic.newBuilder().setServiceId("web");
        traffic.getCanaryBuilder().setRun(run).setCounts(counts(times));
        store.report("node", HeartbeatRequest.newBuilder().addTraffic(traffic).build(), Duration.ofSeconds(5));
    }

    private CanaryCounts of(String id, int run) {
        return totals.of(Service.newBuilder()
                .setId(id)
                .setCanary(CanaryStatus.newBuilder().setRun(run))
                .build());
    }

    @Test
    void sumsThePlausibleReportsOfOneTrialFromTheFirstQuestionOn() {
        report(2, 100);
        assertThat(of("web", 2)).isEqualTo(counts(0));

        report(2, 1);
        report(1, 100);
        report(2, -1);
        report(2, Long.MAX_VALUE / 10);
        report(2, 4);

        assertThat(of("web", 2)).isEqualTo(counts(5));
        assertThat(of("web", 3)).isEqualTo(counts(0));
    }

    @Test
    void aNewLeaderContinuesWithTheStoredCounts() {
        var trial = CanaryStatus.newBuilder().setRun(2).setCounts(counts(3));
        totals.of(Service.newBuilder().setId("web").setCanary(trial).build());

        report(2, 1);

        assertThat(of("web", 2)).isEqualTo(counts(4));
    }

    @Test
    void forgetsTheTrialThatNobodyAsksFor() {
        of("web", 2);
        report(2, 1);
        for (int i = 0; i < CanaryTotals.MAX_SERVICES; i++) {
            of("s" + i, 2);
        }

        assertThat(of("web", 2)).isEqualTo(counts(0));
    }
}
