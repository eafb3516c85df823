package dev.muster.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.LocalAttachments;
import dev.muster.api.Network;
import dev.muster.api.PortProtocol;
import dev.muster.api.PublishMode;
import dev.muster.api.network.NetworkDriver;
import dev.muster.api.network.NetworkFeatures;
import dev.muster.net.config.OverlayConfig;
import dev.muster.net.dns.DnsClient;
import dev.muster.net.link.InLab;
import dev.muster.net.link.Lab;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.link.Sysctl;
import dev.muster.net.plan.InterfaceAddress;
import dev.muster.net.sandbox.SandboxSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Bridge and macvlan networks of host a. */
@InLab
final class BridgeKernelTest {
    private static final Network APP = network("app", "172.19.0.1/24").build();
    private static final Network OTHER = network("other", "172.19.1.1/24").build();
    private static final String HOST = "10.88.0.1";

    @AutoClose
    private ThreeHosts cluster;

    private NetworkNamespace host;
    private NetworkNamespace web;
    private NetworkNamespace client;

    /** A bridge network with this gateway, and with options as pairs of a name and a value. */
    static Network.Builder network(String name, String gateway, String... options) {
        var address = InterfaceAddress.parse(gateway);
        var network = Network.newBuilder().setId(name + "00000000");
        network.getSpecBuilder().getAnnotationsBuilder().setName(name);
        var driver = network.getSpecBuilder().getDriverBuilder().setName("bridge");
        for (int i = 0; i < options.length; i += 2) {
            driver.putOptions(options[i], options[i + 1]);
        }
        network.getIpamBuilder()
                .addConfigsBuilder()
                .setSubnet(address.subnet().toString())
                .setGateway(address.address().toString());
        return network;
    }

    /** A container that publishes each of its ports on the one 8000 above it. */
    static SandboxSpec spec(String id, List<Integer> ports, Network... networks) {
        var local = LocalAttachments.newBuilder().addNames(id);
        Stream.of(networks).forEach(network -> local.addNetworksBuilder().setNetwork(network));
        var published = ports.stream()
                .map(port -> ClusterTables.port(PortProtocol.PROTOCOL_TCP, port + 8000, port).toBuilder()
                        .setPublishMode(PublishMode.PUBLISH_HOST)
                        .build())
                .toList();
        return new SandboxSpec(id, id, List.of(), published, List.of(), List.of(), List.of(), false, local.build());
    }

    static List<String> resolve(NetworkNamespace container, String name, int type) {
        return container.call(() -> {
            try {
                return DnsClient.udp("127.0.0.11", name, type).records();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    @BeforeEach
    void aServerAndAClient() {
        cluster = new ThreeHosts();
        cluster.program();
        host = cluster.hosts.get("a");
        overlay().define(List.of(APP, OTHER));
        web = serve(spec("web", List.of(80), APP));
        client = serve(spec("client", List.of(), APP));
        cluster.traffic.serveTcp(cluster.client, 80, "far");
    }

    private Overlay overlay() {
        return cluster.overlays.get("a");
    }

    private NetworkNamespace serve(SandboxSpec spec) {
        var container = cluster.enter(overlay().attach(spec));
        cluster.traffic.serveTcp(container, 80, spec.id());
        return container;
    }

    private void everythingWorks() {
        assertThat(resolve(client, "web", DnsClient.A)).containsExactly("172.19.0.2");
        assertThat(Traffic.ask(client, "172.19.0.2", 80)).isEqualTo("web 172.19.0.3");
        assertThat(Traffic.ask(client, ThreeHosts.CLIENT, 80)).isEqualTo("far " + HOST);
        assertThat(Traffic.ask(cluster.client, HOST, 8080)).isEqualTo("web " + ThreeHosts.CLIENT);
        assertThat(Traffic.ask(host, "127.0.0.1", 8080)).isEqualTo("web 172.19.0.1");
        assertThat(Traffic.ask(client, HOST, 8080)).isEqualTo("web 172.19.0.1");
        assertThat(Traffic.ask(web, HOST, 8080)).isEqualTo("web 172.19.0.1");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aNetworkIsOpenInsideAndClosedToAllOthers(int filtered) {
        host.run(() -> Sysctl.write("bridge/bridge-nf-call-iptables", filtered));
        everythingWorks();
        var stranger = serve(spec("stranger", List.of(), OTHER));
        var task = cluster.web("a", "task", 11);
        Lab.shell(cluster.client, "ip route add 172.19.0.0/24 via " + HOST);
        assertThat(Stream.of(stranger, task, cluster.client)
                        .parallel()
                        .map(from -> Traffic.ask(from, "172.19.0.2", 80))
                        .toList())
                .containsOnly("Connect timed out");
        assertThat(Traffic.ask(stranger, HOST, 8080)).startsWith("web");
        assertThat(Traffic.ask(task, HOST, 8080)).startsWith("web");
        assertThat(Traffic.ask(stranger, HOST, 80)).startsWith("task");
    }

    @Test
    void itOutlivesTheDaemonAndHeals() {
        overlay().close();
        Lab.shell(host, "nft flush ruleset");
        cluster.start("a").define(List.of(APP, OTHER));
        cluster.program();
        everythingWorks();
        assertThat(overlay().attach(spec("third", List.of(), APP)).hosts()).contains("172.19.0.4\tthird");
        for (var damage : List.of(
                "ip link del mu-brapp00000",
                "ip link del mubac130002",
                "ip link set mubac130003 nomaster",
                "nft flush ruleset")) {
            Lab.shell(host, damage);
            overlay().check();
            everythingWorks();
        }
    }

    @Test
    @Tag("group.networks")
    void aFirewallThatDropsIsNamedAndOpened() {
        Lab.shell(host, "iptables -P FORWARD DROP");
        overlay().check();
        assertThat(overlay().closedFirewalls()).singleElement().asString().contains("mu-br\\*");
        cluster.permit(OverlayConfig.Permission.OPEN_FIREWALL, true);
        overlay().define(List.of(APP));
        everythingWorks();
        var rules = Lab.shell(host, "nft -a list chain ip filter FORWARD");
        Lab.shell(host, "nft add table ip other");
        overlay().check();
        assertThat(Lab.shell(host, "nft -a list chain ip filter FORWARD")).isEqualTo(rules);
    }

    @Test
    void containersReachNeitherClosedEndpointsNorTheHostsLoopback() {
        cluster.traffic.serveTcp(host, 81, "host");
        assertThat(Traffic.ask(client, HOST, 81)).startsWith("host");
        Lab.shell(
                client,
                "sysctl -w net.ipv4.conf.eth0.route_localnet=1; ip route del table local 127.0.0.0/8; ip route add 127.0.0.9 via 172.19.0.1");
        assertThat(Traffic.ask(client, "127.0.0.9", 81)).isEqualTo("Connect timed out");
        overlay()
                .closeToContainers(
                        Set.of(new InetSocketAddress(HOST, 81), new InetSocketAddress(ThreeHosts.CLIENT, 80)));
        assertThat(List.of(Traffic.ask(client, HOST, 81), Traffic.ask(client, ThreeHosts.CLIENT, 80)))
                .containsOnly("Connection refused");
    }

    @Test
    void theOptionsOfABridgeApply() {
        var strict = network(
                        "strict",
                        "172.19.2.1/24",
                        NetworkDriver.ICC,
                        "false",
                        NetworkDriver.BRIDGE_NAME,
                        "own0",
                        NetworkDriver.MASQUERADE,
                        "0",
                        NetworkDriver.HOST_BINDING,
                        "127.0.0.1",
                        NetworkFeatures.MTU,
                        "1300")
                .build();
        overlay().define(List.of(APP, strict));
        serve(spec("one", List.of(81), strict));
        var two = serve(spec("two", List.of(), strict));
        Lab.shell(cluster.client, "ip route add 172.19.2.0/24 via " + HOST);
        assertThat(Traffic.ask(two, "172.19.2.2", 80)).isEqualTo("Connect timed out");
        assertThat(Traffic.ask(two, ThreeHosts.CLIENT, 80)).isEqualTo("far 172.19.2.3");
        assertThat(Lab.tables(host)).contains("127.0.0.1 . tcp . 8081");
        assertThat(Lab.shell(two, "ip link show eth0")).contains("mtu 1300");
        assertThat(Lab.links(host)).contains("own0").doesNotContain("mu-brother000");

        var taken = network("taken", "172.19.3.1/24", NetworkDriver.BRIDGE_NAME, "eth0")
                .build();
        assertThatThrownBy(() -> overlay().define(List.of(APP, strict, taken)))
                .hasMessageContaining("another program has an interface with that name");
        assertThat(Lab.tables(host)).doesNotContain("\"eth0\"");
        assertThatThrownBy(() -> overlay().define(List.of(strict))).hasMessage("network app has active endpoints");
    }

    @Test
    void anInternalNetworkHasNoWayOutAndNoPortsUntilTheContainerJoinsAnother() {
        var inner = network("inner", "172.19.2.1/24");
        inner.getSpecBuilder().setInternal(true);
        overlay().define(List.of(APP, inner.build()));
        overlay().detach("web");
        var db = serve(spec("db", List.of(80), inner.build()));
        Lab.shell(db, "ip route add default via 172.19.2.1");
        assertThat(Traffic.ask(db, ThreeHosts.CLIENT, 80)).isEqualTo("Connect timed out");
        assertThat(Traffic.ask(cluster.client, HOST, 8080)).contains("refused");
        try (var open = Traffic.call(host, "172.19.2.2", 80)) {
            assertThat(overlay()
                            .relink(spec("db", List.of(80), inner.build(), APP))
                            .orElseThrow()
                            .hostPorts())
                    .hasSize(1);
            assertThat(Traffic.ask(cluster.client, HOST, 8080)).startsWith("db");
            assertThat(overlay()
                            .relink(spec("db", List.of(80), inner.build()))
                            .orElseThrow()
                            .hostPorts())
                    .isEmpty();
            assertThat(Traffic.ask(cluster.client, HOST, 8080)).contains("refused");
            assertThat(open.ask()).startsWith("db");
        }
    }

    @Test
    void containersHaveTheIpv6AddressesThatTheyAskFor() {
        var six = network("six", "172.19.2.1/24");
        six.getIpamBuilder().addConfigsBuilder().setSubnet("fd00:6::/64").setGateway("fd00:6::1");
        overlay().define(List.of(APP, six.build()));
        var fixed = spec("fixed", List.of(), six.build());
        var local = fixed.local().toBuilder();
        local.getNetworksBuilder(0).getConfigBuilder().setIpv6Address("fd00:6::99");
        serve(fixed.with(local.build()));
        var free = serve(spec("free", List.of(), six.build()));
        assertThat(resolve(free, "fixed", DnsClient.AAAA))
                .map(InetAddress::ofLiteral)
                .containsExactly(InetAddress.ofLiteral("fd00:6::99"));
        assertThat(Traffic.ask(free, "fd00:6::99", 80)).isEqualTo("fixed fd00:6:0:0:0:0:0:2");
    }

    @Test
    void aMacvlanLinkComesBackWithItsParent() {
        var parent =
                "ip link add wire type veth peer name far; ip link set wire up; ip link set far up; ip address add 10.77.0.1/24 dev far";
        var lan = network("lan", "10.77.0.1/24", NetworkDriver.PARENT, "wire");
        lan.getSpecBuilder().getDriverBuilder().setName("macvlan");
        Lab.shell(host, parent);
        serve(spec("direct", List.of(), lan.build()));
        assertThat(Traffic.ask(host, "10.77.0.2", 80)).isEqualTo("direct 10.77.0.1");
        Lab.shell(host, "ip link del wire; " + parent);
        overlay().check();
        assertThat(Traffic.ask(host, "10.77.0.2", 80)).isEqualTo("direct 10.77.0.1");
    }

    @Test
    void nothingStaysOnTheHost() {
        List.of("web", "client").forEach(overlay()::detach);
        assertThat(Lab.links(host)).noneMatch(link -> link.startsWith("mub"));
        overlay().close();
        Overlay.destroyAll(cluster.config("a"));
        cluster.overlays.remove("a");
        assertThat(Lab.links(host)).containsExactly("eth0");
        assertThat(Lab.tables(host)).isEmpty();
    }
}
