package dev.muster.manager.allocator;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import dev.muster.api.Network;
import dev.muster.api.NetworkSpec;
import dev.muster.manager.control.network.Networks;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Networks fit the links of the hosts, and avoid their subnets. */
class HostLinksTest {
    private final Simulation cluster = new Simulation(4);

    @BeforeEach
    void twoNodes() {
        cluster.nodes(2);
        cluster.settle();
    }

    private void report(String node, int linkMtu, String... subnets) {
        cluster.node(node, builder -> {
            builder.getDescriptionBuilder()
                    .getNetworkBuilder()
                    .setLinkMtu(linkMtu)
                    .clearSubnets()
                    .addAllSubnets(List.of(subnets));
            return builder;
        });
        cluster.settle();
    }

    private static NetworkSpec spec(String text) throws TextFormat.ParseException {
        return TextFormat.parse("annotations { name: 'n' } " + text, NetworkSpec.class);
    }

    private Network create(String id) {
        cluster.network(id);
        cluster.settle();
        return cluster.state().network(id).orElseThrow();
    }

    private int mtu(String id) {
        return cluster.state().network(id).orElseThrow().getMtu();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        1420 | 1370 | ""
        9000 | 1450 | ""
        68   | 526  | ""
        1280 | 1280 | ipv6: true
        1280 | 1170 | driver { options { key: 'encrypted' value: '' } }
        9000 | 8000 | driver { options { key: 'com.docker.network.driver.mtu' value: '8000' } }
        1420 | 1370 | driver { options { key: 'com.docker.network.driver.mtu' value: '8000' } }
        """)
    void aNewNetworkFitsTheSmallestLink(int link, int expected, String text) throws TextFormat.ParseException {
        report("node1", 9001);
        report("node2", link);

        cluster.put(Network.newBuilder().setId("n").setSpec(spec(text)).build());
        cluster.settle();

        assertThat(mtu("n")).isEqualTo(expected);
    }

    @Test
    void onlyNetworksWithoutContainersFollowTheLinks() {
        report("node1", 1500);
        create("used");
        create("empty");
        cluster.create(Specs.on(Specs.replicated("web", 1), "used"));
        cluster.settle();

        report("node2", 1280);
        assertThat(List.of(mtu("used"), mtu("empty"), mtu("ingress"))).containsExactly(1450, 1230, 1280);

        cluster.scale("web", 0);
        cluster.run(Duration.ofMinutes(1));
        report("node2", 1420);
        assertThat(List.of(mtu("used"), mtu("empty"), mtu("ingress"))).containsOnly(1370);
    }

    @Test
    void aNetworkFollowsWhenItsLastServiceIsRemoved() {
        report("node1", 1500);
        create("used");
        cluster.create(Specs.on(Specs.replicated("web", 1), "used"));
        cluster.settle();
        report("node2", 1280);

        cluster.remove("web");
        cluster.run(Duration.ofMinutes(1));

        assertThat(mtu("used")).isEqualTo(1230);
    }

    @Test
    void newNetworksAvoidTheHostsSubnetsEvenIfAVpnRoutesTheWholePool() {
        report("node1", 1280, "10.0.0.0/24", "10.0.0.0/9", "fd00::/64");
        assertThat(create("one").getIpam().getConfigs(0).getSubnet()).isEqualTo("10.128.0.0/24");

        report("node2", 1280, "10.128.0.0/9", "10.0.0.0/8", "10.128.1.0/24", "10.128.2.0/23");
        assertThat(create("two").getIpam().getConfigs(0).getSubnet()).isEqualTo("10.128.4.0/24");
    }

    @Test
    void aSpecThatDoesNotSuitTheHostsGetsWarnings() throws TextFormat.ParseException {
        report("node2", 1280, "10.7.0.0/16", "fd00:7::/48");
        var spec = spec("""
            ipv6: true ipam { configs { subnet: '10.7.1.0/24' } configs { subnet: '10.8.0.0/24' } configs { subnet: 'fd00:7::/64' } }
            driver { options { key: 'com.docker.network.driver.mtu' value: '1400' } }""");

        var consequence = ", a network of node node2: its containers cannot reach hosts in that subnet";
        assertThat(Networks.warnings(cluster.state(), spec))
                .containsExactly(
                        "network n: subnet 10.7.1.0/24 overlaps with 10.7.0.0/16" + consequence,
                        "network n: subnet fd00:7::/64 overlaps with fd00:7::/48" + consequence,
                        "network n: its MTU is 1280 instead of 1400, because the link of node node2 has an MTU of 1280");
    }
}
