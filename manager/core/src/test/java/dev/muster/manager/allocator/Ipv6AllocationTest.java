package dev.muster.manager.allocator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Network;
import dev.muster.manager.simulation.Simulation;
import org.junit.jupiter.api.Test;

class Ipv6AllocationTest {
    private final Simulation cluster = new Simulation(4);

    @Test
    void networksWithIpv6GetTheSubnetThatTheyNameOrOneOfTheirOwn() {
        cluster.put(withIpv6("named", "FD00:0::/64"));
        cluster.put(withIpv6("overlapping", "fd00::/48"));
        cluster.put(withIpv6("small", "fd01::/124"));
        cluster.put(withIpv6("one", ""));
        cluster.put(withIpv6("two", ""));
        cluster.settle();
        assertThat(network("named").getSubnet6()).isEqualTo("fd00::/64");
        assertThat(network("named").getIpam().getConfigsList())
                .singleElement()
                .matches(config -> config.getSubnet().endsWith("/24"));
        assertThat(network("one").getSubnet6())
                .matches("fd[0-9a-f:]+::/64")
                .isNotEqualTo(network("two").getSubnet6());
        assertThat(network("overlapping").getErr()).contains("overlaps with fd00::/64");
        assertThat(network("small").getErr())
                .isEqualTo(
                        "subnet fd01::/124 is too small: it needs one address for each of the network's 256 IPv4 addresses");
    }

    private Network network(String id) {
        return cluster.state().network(id).orElseThrow();
    }

    private static Network withIpv6(String id, String subnet) {
        var network = Network.newBuilder().setId(id);
        network.getSpecBuilder().setIpv6(true).getAnnotationsBuilder().setName(id);
        network.getSpecBuilder().getIpamBuilder().addConfigsBuilder().setSubnet(subnet);
        return network.build();
    }
}
