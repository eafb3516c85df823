package dev.muster.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.net.link.InLab;
import dev.muster.net.link.Lab;
import dev.muster.net.sandbox.Sandbox;
import dev.muster.net.sandbox.SandboxSpec;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The own address of a task that has a published port. */
@InLab
final class HostnameKernelTest {
    @AutoClose
    private final ThreeHosts cluster = new ThreeHosts();

    private Sandbox member(String... networks) {
        for (var network : networks) {
            cluster.tables.task(network, "member", "s1", "a", ThreeHosts.address(network, 11), true);
        }
        cluster.program();
        var attachments = Stream.of(networks)
                .map(network -> ClusterTables.attachment(network, ThreeHosts.address(network, 11)))
                .toList();
        return cluster.overlays
                .get("a")
                .attach(new SandboxSpec(
                        "member", "m-1", attachments, List.of(), List.of(), List.of(), List.of(), false));
    }

    private static List<String> named(Sandbox sandbox) {
        return sandbox.hosts().stream().filter(line -> line.endsWith("m-1")).toList();
    }

    @Test
    void theHostnameAndEth0AreInTheFirstNetworkOfItsPeers() {
        var sandbox = member("ingress", "front", "back");

        assertThat(named(sandbox)).containsExactly("10.0.1.11\tm-1", "10.0.2.11\tm-1");
        assertThat(Lab.shell(cluster.enter(sandbox), "ip -o -4 address show scope global"))
                .containsSubsequence("eth0", "10.0.1.11", "eth1", "10.0.2.11", "eth2", "10.0.0.11", "eth3", "172.18.");
    }

    @Test
    void withoutAnotherNetworkItKeepsTheIngressAddress() {
        assertThat(named(member("ingress"))).containsExactly("10.0.0.11\tm-1");
    }

    @Test
    void aServerThatListensOnItsHostnameServesPeersAndThePublishedPort() {
        var member = cluster.enter(member("ingress", "front"));
        var peer = cluster.standalone("b", "peer", 31, "front");
        assertThat(Traffic.ask(cluster.client, "10.88.0.3", 80)).contains("refused");

        cluster.traffic.serveTcp(member, "10.0.1.11", 8080, "member");
        cluster.overlays.get("a").close();
        cluster.start("a");
        cluster.program();

        assertThat(Traffic.ask(peer, "10.0.1.11", 8080)).isEqualTo("member 10.0.1.31");
        for (var host : ThreeHosts.HOSTS.values()) {
            assertThat(Traffic.ask(cluster.client, host, 80)).isEqualTo("member " + ThreeHosts.CLIENT);
        }
    }

    @Test
    void aServerThatListensOnTheIngressAddressStillGetsItsClients() {
        cluster.traffic.serveTcp(cluster.enter(member("ingress", "front")), "10.0.0.11", 8080, "member");

        assertThat(Traffic.ask(cluster.client, "10.88.0.3", 80)).isEqualTo("member " + ThreeHosts.CLIENT);
    }
}
