package dev.muster.manager.consensus.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.apache.ratis.metrics.MetricRegistries;
import org.apache.ratis.metrics.MetricRegistryInfo;
import org.junit.jupiter.api.Test;

class RatisMetersTest {
    private static MetricRegistryInfo logOf(String member) {
        return new MetricRegistryInfo(member + "@group-1", "ratis", "log_worker", "Metrics for Log Worker");
    }

    @Test
    void ratisFindsItAndTheSyncsOfEachMembersLogAreTimed() {
        var meters = new SimpleMeterRegistry();
        var member = "node.log";
        RatisMeters.send(member, meters);

        var own = MetricRegistries.global().create(logOf(member));
        own.timer("syncTime").time().stop();
        own.timer("flushTime").time().stop();
        MetricRegistries.global()
                .create(logOf("another.log"))
                .timer("syncTime")
                .time()
                .stop();

        assertThat(RatisMeters.syncTimer(meters).count()).isEqualTo(1);
    }
}
