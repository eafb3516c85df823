package dev.muster.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.PortProtocol;
import dev.muster.net.dns.DnsClient;
import dev.muster.net.link.InLab;
import dev.muster.net.link.NetworkNamespace;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The connections and names of canaries, on the real kernel. */
@InLab
final class CanaryKernelTest {
    private static final String VIP = "10.0.1.100";
    private static final String MESH = "10.88.0.1";

    @AutoClose
    private ThreeHosts cluster;

    private NetworkNamespace inner;

    @BeforeEach
    void twoCanariesBesideOneTask() {
        cluster = new ThreeHosts();
        cluster.tables.change(
                "front",
                network -> network.setSubnet6("fd00:1::/64")
                        .getIpamBuilder()
                        .addConfigsBuilder()
                        .setSubnet("10.0.1.0/24"));
        cluster.web("b", "new1", 11);
        cluster.web("a", "old", 12);
        cluster.web("b", "new2", 13);
        inner = cluster.standalone("a", "inner", 20, "front");
    }

    private void share(int percent) {
        cluster.tables.canary("new1", percent).canary("new2", percent);
        cluster.program();
    }

    private static List<String> tasks(int count, NetworkNamespace from, String address, int port) {
        return Stream.generate(() -> Traffic.ask(from, address, port).replaceFirst(" .*", ""))
                .limit(count)
                .toList();
    }

    private static void expectAFifth(NetworkNamespace from, String address, int port) {
        var tasks = tasks(300, from, address, port);
        assertThat(tasks).containsOnly("old", "new1", "new2");
        // Seven standard deviations.
        assertThat(Collections.frequency(tasks, "old")).isBetween(191, 289);
    }

    private List<String> addresses(String name) {
        return DnsKernelTest.ask(inner, name, DnsClient.A).records();
    }

    @Test
    void canariesGetTheirShareOfNewConnections() {
        share(90);
        share(20);
        expectAFifth(inner, VIP, 8080);
        expectAFifth(inner, "fd00:1::64", 8080);
        expectAFifth(cluster.client, MESH, 80);

        var local = ClusterTables.port(PortProtocol.PROTOCOL_TCP, 80, 8080).toBuilder()
                .setPreferLocal(true);
        cluster.tables
                .service("ingress", "s1", "web", "10.0.0.100", List.of(), local.build())
                .service("front", "s1", "web", "", List.of());
        cluster.program();
        expectAFifth(cluster.client, MESH, 80);
        assertThat(addresses("web")).containsExactly("10.0.1.12");

        cluster.overlays.get("a").program(cluster.tables.of("a").avoiding(Set.of("10.88.0.2")));
        assertThat(tasks(40, cluster.client, MESH, 80)).containsOnly("old");
        share(100);
        assertThat(tasks(6, cluster.client, MESH, 80)).containsOnly("new1", "new2");
    }

    @Test
    void withoutAShareTheyHaveOnlyTheirNamesUntilThePromotion() {
        share(0);
        assertThat(tasks(6, inner, VIP, 8080)).containsOnly("old");
        assertThat(tasks(6, cluster.client, MESH, 80)).containsOnly("old");
        assertThat(addresses("canary.web")).containsExactlyInAnyOrder("10.0.1.11", "10.0.1.13");
        assertThat(addresses("canary.www")).containsExactlyInAnyOrder("10.0.1.11", "10.0.1.13");
        assertThat(addresses("s1.1.new1")).containsExactly("10.0.1.11");
        assertThat(addresses("tasks.web")).containsExactly("10.0.1.12");

        try (var call = Traffic.call(inner, VIP, 8080);
                var flow = Traffic.udp(inner, VIP, 5353)) {
            assertThat(Traffic.ask(flow)).startsWith("old");
            cluster.tables
                    .stopping("front", "old")
                    .task("front", "new1", "s1", "b", "10.0.1.11/24", true)
                    .task("front", "new2", "s1", "b", "10.0.1.13/24", true);
            cluster.program();

            assertThat(tasks(6, inner, VIP, 8080)).containsOnly("new1", "new2");
            assertThat(call.ask()).startsWith("old");
            assertThat(Traffic.ask(flow)).startsWith("old");
            assertThat(addresses("canary.web")).isEmpty();
        }
    }
}
