package dev.muster.net.dns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Network;
import dev.muster.api.NetworkAssignment;
import dev.muster.api.NetworkEndpoint;
import dev.muster.api.NetworkService;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.NetworkTables;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The task of shop_app asks. It is in the shared network 10.0.1.0/24 first, and then in its stack's 10.0.2.0/24. */
final class StackNamesTest {
    private static final int SHARED = 1;
    private static final int OWN = 2;

    private final List<NetworkService> services = new ArrayList<>();
    private final List<NetworkEndpoint> tasks = new ArrayList<>();

    @BeforeEach
    void anotherStackHasADatabaseInTheSharedNetwork() {
        service(SHARED, "shop", "app", 10, true);
        service(OWN, "shop", "app", 10, true);
        service(SHARED, "other", "db", 20, true);
    }

    /** Its task has the address after its virtual one. */
    private void service(int network, String stack, String alias, int address, boolean serving) {
        var name = stack + "_" + alias;
        var prefix = "10.0." + network + ".";
        services.add(NetworkService.newBuilder()
                .setNetworkId("net" + network)
                .setServiceId(name)
                .setName(name)
                .setStack(stack)
                .addAliases(alias)
                .setVirtualIp(prefix + address)
                .build());
        tasks.add(NetworkEndpoint.newBuilder()
                .setNetworkId("net" + network)
                .setServiceId(name)
                .setTaskId(name + ".1")
                .setAddress(prefix + (address + 1) + "/24")
                .setServing(serving)
                .addNames(alias + "-host")
                .build());
    }

    private List<String> ask(String asker, String name) {
        var networks = new HashMap<String, NetworkAssignment>();
        for (int network : List.of(SHARED, OWN)) {
            var assignment = NetworkAssignment.newBuilder()
                    .setNetwork(Network.newBuilder().setId("net" + network).setVni(network))
                    .setNodeAddress("10.0." + network + ".2/24");
            networks.put("net" + network, assignment.build());
        }
        var names = new HashMap<String, NetworkNames>();
        NetworkTables.index(networks, List.of(), tasks, services)
                .byId()
                .forEach((id, tables) -> names.put(id, NetworkNames.of(tables)));
        var query = DnsMessage.parse(ByteBuffer.wrap(DnsClient.query(name, DnsClient.A, 0)))
                .orElseThrow();
        var view = new SandboxView(
                asker, Path.of("/nowhere"), List.of("net1", "net2"), Map.of(), Map.of(), true, false, List.of());
        return ((Resolution.Addresses) Resolution.of(query, view, names))
                .addresses().stream().map(Ipv4::toString).toList();
    }

    private List<String> ask(String name) {
        return ask("shop_app.1", name);
    }

    @Test
    void theOwnStackWinsOverAnEarlierNetwork() {
        service(OWN, "shop", "db", 30, true);
        assertThat(ask("db")).containsExactly("10.0.2.30");
        assertThat(ask("tasks.db")).containsExactly("10.0.2.31");
        assertThat(ask("db-host")).containsExactly("10.0.2.31");
        assertThat(ask("other_db")).containsExactly("10.0.1.20");
    }

    @Test
    void theOwnStackWinsInASharedNetwork() {
        service(SHARED, "shop", "db", 30, true);
        assertThat(ask("db")).containsExactly("10.0.1.30");
        assertThat(ask("tasks.db")).containsExactly("10.0.1.31");
        assertThat(ask("other_db.1", "db")).containsExactly("10.0.1.20");
        assertThat(ask("of-no-stack", "db")).containsExactlyInAnyOrder("10.0.1.20", "10.0.1.30");
    }

    @Test
    void anotherStackDoesNotStandInForAServiceThatIsDown() {
        service(OWN, "shop", "db", 30, false);
        assertThat(ask("tasks.db")).isEmpty();
    }

    @Test
    void aNameThatTheOwnStackLacksLeadsToAnotherStack() {
        assertThat(ask("db")).containsExactly("10.0.1.20");
    }
}
