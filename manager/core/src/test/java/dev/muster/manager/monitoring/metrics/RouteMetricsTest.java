package dev.muster.manager.monitoring.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.HostCertificate;
import dev.muster.api.Service;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ClusterStateBuilder;
import dev.muster.metrics.Families;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class RouteMetricsTest {
    private static final String FAILING = "muster_route_certificate_renewal_failing{host=\"a.test\",tls=\"internal\"} ";

    private final ClusterStateBuilder state = new ClusterStateBuilder();

    private void service(String name, int replicas, String route) {
        var spec = Specs.replicated(name, replicas);
        spec.getAnnotationsBuilder().putLabels("muster.route", route);
        state.put(Service.newBuilder().setId(name).setSpec(spec).build());
    }

    private List<String> lines(String prefix, long second) {
        var families = new Families();
        RouteMetrics.add(state.build(), Instant.ofEpochSecond(second), families);
        return Scraped.lines(families, prefix);
    }

    @Test
    void aStoppedServiceHasASeriesOnlyForItsRedirect() {
        var node = Specs.node("elm");
        node.getDescriptionBuilder().getProxyBuilder().setRunning(true);
        state.put(node.build());
        assertThat(lines("muster_", 0)).isEmpty();
        service("down", 1, "a.test/api,tls=off");
        service("stopped", 0, "b.test,tls=off");
        service("www", 0, "c.test,tls=off,redirect=a.test");
        assertThat(lines("muster_", 0))
                .satisfiesExactly(
                        line -> assertThat(line)
                                .contains("route=\"a.test/api\"", "service=\"down\"")
                                .endsWith(" 0.0"),
                        line -> assertThat(line).contains("route=\"c.test\"").endsWith(" 1.0"));
    }

    @Test
    void aSharedCertificateCountsOnceAndFailsWithAnErrorOrWhenOverdue() {
        service("web", 1, "a.test,tls=internal");
        service("api", 1, "a.test/api,tls=internal");
        var certificate = HostCertificate.newBuilder().setId("internal:a.test").setChainPem("chain");
        certificate.getRenewAtBuilder().setSeconds(1000);
        certificate.getExpiresAtBuilder().setSeconds(9000);
        state.put(certificate.build());
        assertThat(lines("muster_route_certificate", 4600))
                .containsExactly(
                        "muster_route_certificate_expiry_timestamp_seconds{host=\"a.test\",tls=\"internal\"} 9000.0",
                        FAILING + "0.0");
        assertThat(lines(FAILING, 4601)).containsExactly(FAILING + "1.0");
        state.put(certificate.setProblem("port 80 is closed").build());
        assertThat(lines(FAILING, 1001)).containsExactly(FAILING + "1.0");
    }
}
