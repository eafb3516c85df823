package dev.muster.net.dns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Annotations;
import dev.muster.api.Network;
import dev.muster.api.NetworkAssignment;
import dev.muster.api.NetworkEndpoint;
import dev.muster.api.NetworkService;
import dev.muster.api.NetworkSpec;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.NetworkTables;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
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
                .addNames(name + ".1")
                .addNames(alias + "-host")
                .build());
    }

    private List<String> ask(String asker, String name) {
        return ((Resolution.Addresses) resolve(asker, name, DnsClient.A))
                .addresses().stream().map(Ipv4::toString).toList();
    }

    private String reverse(String asker, int network, int address) {
        return ((Resolution.Pointer) resolve(asker, address + "." + network + ".0.10.in-addr.arpa", DnsClient.PTR))
                .name();
    }

    private void change(String service, UnaryOperator<NetworkEndpoint.Builder> change) {
        tasks.replaceAll(task -> task.getServiceId().equals(service)
                ? change.apply(task.toBuilder()).build()
                : task);
    }

    private void stop(String service) {
        change(service, task -> task.setServing(false).setStopping(true));
    }

    private void remove(String id) {
        services.replaceAll(one -> one.getServiceId().equals(id)
                ? one.toBuilder()
                        .setName("id-" + id)
                        .clearAliases()
                        .addFormerNames(id)
                        .addAllFormerNames(one.getAliasesList())
                        .build()
                : one);
    }

    private Resolution resolve(String asker, String name, int type) {
        var networks = new HashMap<String, NetworkAssignment>();
        for (int network : List.of(SHARED, OWN)) {
            var assignment = NetworkAssignment.newBuilder()
                    .setNetwork(Network.newBuilder()
                            .setId("net" + network)
                            .setVni(network)
                            .setSpec(NetworkSpec.newBuilder()
                                    .setAnnotations(Annotations.newBuilder().setName("net" + network))))
                    .setNodeAddress("10.0." + network + ".2/24");
            networks.put("net" + network, assignment.build());
        }
        var names = new HashMap<String, NetworkNames>();
        NetworkTables.index(networks, List.of(), tasks, services)
                .byId()
                .forEach((id, tables) -> names.put(id, NetworkNames.of(tables)));
        var query = DnsMessage.parse(ByteBuffer.wrap(DnsClient.query(name, type, 0)))
                .orElseThrow();
        var view = new SandboxView(
                asker, Path.of("/nowhere"), List.of("net1", "net2"), Map.of(), Map.of(), true, false, List.of());
        return Resolution.of(query, view, names);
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

    @Test
    void onlyAStoppingTaskIsSentToTheTasksOfAServiceThatStops() {
        service(OWN, "shop", "db", 30, true);
        stop("shop_db");
        assertThat(ask("db")).containsExactly("10.0.2.30");
        assertThat(ask("tasks.db")).isEmpty();

        stop("shop_app");
        assertThat(List.of("db", "shop_db", "tasks.db"))
                .allSatisfy(name -> assertThat(ask(name)).containsExactly("10.0.2.31"));
    }

    @Test
    void theTasksOfARemovedStackKnowEachOtherToTheirEnd() {
        service(OWN, "shop", "db", 30, true);
        remove("shop_db");
        assertThat(resolve("shop_app.1", "shop_db", DnsClient.A)).isEqualTo(new Resolution.Forwarded());

        remove("shop_app");
        assertThat(ask("db")).containsExactly("10.0.2.31");
        stop("shop_db");
        assertThat(ask("tasks.db")).containsExactly("10.0.2.31");
        assertThat(ask("other_db.1", "db")).containsExactly("10.0.1.20");
    }

    @Test
    void aNewServiceTakesTheNameOfARemovedOne() {
        service(OWN, "shop", "db", 30, true);
        List.of("shop_app", "shop_db").forEach(this::remove);
        service(OWN, "shop", "next", 40, true);
        services.add(services.removeLast().toBuilder()
                .setName("shop_db")
                .addAliases("db")
                .build());

        assertThat(List.of(ask("db"), ask("shop_db"))).containsOnly(List.of("10.0.2.40"));
    }

    @Test
    void theReverseLookupGivesANameThatLeadsBackToTheAddress() {
        assertThat(reverse("shop_app.1", SHARED, 11)).isEqualTo("app-host");
        assertThat(reverse("shop_app.1", OWN, 11)).isEqualTo("app-host.net2");

        service(SHARED, "shop", "db", 30, true);
        assertThat(reverse("shop_app.1", SHARED, 31)).isEqualTo("db-host");
        assertThat(reverse("shop_app.1", SHARED, 21))
                .as("the hostname is another task's")
                .isEqualTo("other_db.1.net1");
        assertThat(reverse("of-no-stack", SHARED, 31)).as("two tasks have it").isEqualTo("shop_db.1.net1");
    }

    @Test
    void theContainersNameStandsInForADefaultOrOverlongHostname() {
        for (var hostname : List.of("0123456789ab", "x".repeat(64))) {
            change("other_db", task -> task.setNames(1, hostname));
            assertThat(reverse("shop_app.1", SHARED, 21)).isEqualTo("other_db.1.net1");
        }
    }
}
