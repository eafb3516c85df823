package dev.muster.net.dns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.NetworkAssignment;
import dev.muster.api.NetworkEndpoint;
import dev.muster.api.NetworkService;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.NetworkTables;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A node chooses the aliases of its stand-alone containers, and the managers check only their form. */
class ContainerAliasesTest {
    private static final Ipv4 VIP = Ipv4.parse("10.0.1.100");
    private static final Ipv4 CONTAINER = Ipv4.parse("10.0.1.66");

    private static NetworkNames withAliases(String... aliases) {
        var network = NetworkAssignment.newBuilder().setNodeAddress("10.0.1.2/24");
        network.getNetworkBuilder().setId("net1").setVni(4097);
        var service = NetworkService.newBuilder()
                .setNetworkId("net1")
                .setServiceId("s1")
                .setName("shop_db")
                .addAliases("db")
                .setVirtualIp(VIP.toString())
                .build();
        var container = NetworkEndpoint.newBuilder()
                .setNetworkId("net1")
                .setTaskId("node1.run")
                .setAddress(CONTAINER + "/24")
                .setServing(true)
                .addAllNames(List.of(aliases))
                .build();
        return NetworkNames.of(
                NetworkTables.index(Map.of("net1", network.build()), List.of(), List.of(container), List.of(service))
                        .byId()
                        .get("net1"));
    }

    @Test
    void aServiceOfTheSameNetworkKeepsItsNameAndAliases() {
        var names = withAliases("tool", "Shop_DB", "db", "tasks.db");

        assertThat(names.of("tool")).contains(List.of(CONTAINER));
        assertThat(names.of("shop_db")).contains(List.of(VIP));
        assertThat(names.of("db")).contains(List.of(VIP));
        assertThat(names.of("tasks.db")).contains(List.of());
    }
}
