package dev.muster.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.PortConfig;
import dev.muster.api.PortProtocol;
import dev.muster.api.PublishMode;
import dev.muster.net.link.Capture;
import dev.muster.net.link.InLab;
import dev.muster.net.link.Lab;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.link.Sysctl;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.Mac;
import dev.muster.net.sandbox.SandboxSpec;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Containers call the host-mode ports of their own host. */
@InLab
final class HairpinKernelTest {
    private static final String GATEWAY = "172.18.0.1";
    private static final String PROXY = "172.18.0.2";

    @AutoClose
    private ThreeHosts cluster;

    private NetworkNamespace host;
    private NetworkNamespace proxy;
    private NetworkNamespace client;

    @BeforeEach
    void aProxyAndAClient() {
        cluster = new ThreeHosts();
        cluster.program();
        host = cluster.hosts.get("a");
        proxy = container(
                "proxy",
                Stream.of(PortProtocol.PROTOCOL_TCP, PortProtocol.PROTOCOL_UDP)
                        .map(protocol -> ClusterTables.port(protocol, 8088, 7000).toBuilder()
                                .setPublishMode(PublishMode.PUBLISH_HOST)
                                .build())
                        .toList());
        client = container("client", List.of());
        cluster.traffic.serveTcp(proxy, 7000, "proxy");
        cluster.traffic.serveUdp(proxy, 7000, "proxy");
    }

    private NetworkNamespace container(String id, List<PortConfig> ports) {
        return cluster.enter(cluster.overlays
                .get("a")
                .attach(new SandboxSpec(id, id, List.of(), ports, List.of(), List.of(), List.of(), true)));
    }

    private void thePortAnswers() {
        for (var caller : List.of(client, proxy)) {
            for (var address : List.of("10.88.0.1", GATEWAY)) {
                assertThat(Traffic.ask(caller, address, 8088)).isEqualTo("proxy " + GATEWAY);
                assertThat(Traffic.askUdp(caller, address, 8088)).isEqualTo("proxy " + GATEWAY);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void thePortAnswersWhetherOrNotBridgedPacketsAreFiltered(int filtered) {
        host.run(() -> Sysctl.write("bridge/bridge-nf-call-iptables", filtered));
        thePortAnswers();
    }

    @Test
    void thePortAnswersAfterARestartAndAfterRepairs() {
        cluster.overlays.get("a").close();
        cluster.start("a").program(cluster.tables.of("a"));
        thePortAnswers();
        for (var link : List.of("mu-egress", "mueac120002")) {
            Lab.delete(host, link);
            cluster.overlays.get("a").check();
            thePortAnswers();
        }
    }

    @Test
    void theTableGoesWithTheLastPort() {
        assertThat(Lab.shell(host, "nft list tables bridge")).isNotEmpty();
        cluster.overlays.get("a").detach("proxy");
        assertThat(Lab.shell(host, "nft list tables bridge")).isEmpty();
    }

    @Test
    void noFrameGoesStraightToTheContainer() {
        host.run(() -> Sysctl.write("bridge/bridge-nf-call-iptables", 0));
        Lab.shell(host, "nft flush ruleset");
        cluster.overlays.get("a").check();
        Lab.shell(client, "ip neighbour add " + PROXY + " dev eth0 lladdr " + new Mac(Ipv4.parse(PROXY)));
        try (var capture = Capture.open(proxy)) {
            assertThat(Traffic.ask(client, PROXY, 7000)).isEqualTo("Connect timed out");
            assertThat(Traffic.ask(client, GATEWAY, 8088)).isEqualTo("proxy " + GATEWAY);
            assertThat(capture.frames())
                    .extracting(Capture.Frame::from)
                    .isNotEmpty()
                    .isSubsetOf(GATEWAY, PROXY);
        }
    }
}
