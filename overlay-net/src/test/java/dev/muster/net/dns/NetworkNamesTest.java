package dev.muster.net.dns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Network;
import dev.muster.api.NetworkAssignment;
import dev.muster.api.NetworkEndpoint;
import dev.muster.api.NetworkService;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.NetworkTables;
import dev.muster.net.plan.ServicePlan;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NetworkNamesTest {
    private static final Ipv4 FIRST = Ipv4.parse("10.0.1.11");
    private static final Ipv4 VIP = Ipv4.parse("10.0.1.100");
    private static final Ipv4 SECOND = Ipv4.parse("10.0.1.12");

    private static NetworkEndpoint task(String id, Ipv4 address, boolean serving, String hostname) {
        return NetworkEndpoint.newBuilder()
                .setNetworkId("net1")
                .setTaskId(id)
                .setServiceId("s1")
                .setAddress(address + "/24")
                .setServing(serving)
                .addNames("queue.1." + id)
                .addNames(hostname)
                .build();
    }

    private static Map<String, List<Ipv4>> addresses(NetworkEndpoint... tasks) {
        return addresses(VIP.toString(), tasks);
    }

    private static Map<String, List<Ipv4>> addresses(String vip, NetworkEndpoint... tasks) {
        return NetworkNames.of(tables(vip, tasks)).addresses();
    }

    private static NetworkTables tables(String vip, NetworkEndpoint... tasks) {
        var network = NetworkAssignment.newBuilder()
                .setNetwork(Network.newBuilder().setId("net1").setVni(4097))
                .setNodeAddress("10.0.1.2/24")
                .build();
        var service = NetworkService.newBuilder()
                .setNetworkId("net1")
                .setServiceId("s1")
                .setName("queue")
                .setVirtualIp(vip)
                .build();
        return NetworkTables.index(Map.of("net1", network), List.of(), List.of(tasks), List.of(service))
                .byId()
                .get("net1");
    }

    @Test
    void aHostnameStandsForEveryServingTaskThatHasIt() {
        assertThat(addresses(task("t1", FIRST, true, "Rabbit"), task("t2", SECOND, true, "rabbit")))
                .containsEntry("rabbit", List.of(FIRST, SECOND))
                .containsEntry("queue.1.t1", List.of(FIRST));
        assertThat(addresses(task("t1", FIRST, true, "rabbit"), task("t2", SECOND, false, "rabbit")))
                .as("the next task of a slot takes nothing from the one before it")
                .containsEntry("rabbit", List.of(FIRST))
                .containsEntry("queue.1.t2", List.of());
    }

    @Test
    void aServicesNameGoesBeforeAHostname() {
        assertThat(addresses(task("t1", FIRST, true, "queue"))).containsEntry("queue", List.of(VIP));
    }

    @Test
    void tasksFindEachOtherBeforeTheyAreHealthy() {
        assertThat(addresses(task("t1", FIRST, true, "queue-1"), starting("t2", SECOND, "queue-2")))
                .containsEntry("tasks.queue", List.of(FIRST, SECOND))
                .containsEntry("queue-2", List.of(SECOND))
                .containsEntry("queue.1.t2", List.of(SECOND));
    }

    @Test
    void aServiceWithoutAVirtualAddressHasItsStartingTasksOnlyWhileNoneServes() {
        assertThat(addresses("", starting("t1", FIRST, "a"), starting("t2", SECOND, "b")))
                .containsEntry("queue", List.of(FIRST, SECOND));
        assertThat(addresses("", starting("t1", FIRST, "a"), task("t2", SECOND, true, "b")))
                .containsEntry("queue", List.of(SECOND));
    }

    @Test
    void aTaskOnANodeThatIsDownIsNamedOnlyWhileItsServiceHasNoOther() {
        var kept = task("t1", FIRST, true, "a").toBuilder()
                .setLastResort(true)
                .setNodeDown(true)
                .build();
        assertThat(addresses("", kept))
                .containsEntry("queue", List.of(FIRST))
                .containsEntry("tasks.queue", List.of(FIRST));
        assertThat(addresses("", kept, task("t2", SECOND, true, "b")))
                .containsEntry("queue", List.of(SECOND))
                .containsEntry("tasks.queue", List.of(SECOND))
                .containsEntry("a", List.of(FIRST));
    }

    private static NetworkEndpoint starting(String id, Ipv4 address, String hostname) {
        return task(id, address, false, hostname).toBuilder().setStarting(true).build();
    }

    @Test
    void aStoppingTaskKeepsItsHostnameUntilASuccessorHasStarted() {
        var old = task("t1", FIRST, false, "queue-1").toBuilder()
                .setStopping(true)
                .build();
        assertThat(addresses("", old, task("t2", SECOND, false, "queue-1")))
                .containsEntry("queue-1", List.of(FIRST))
                .containsEntry("queue", List.of())
                .containsEntry("tasks.queue", List.of());
        assertThat(addresses(old, starting("t2", SECOND, "queue-1")))
                .containsEntry("queue-1", List.of(SECOND))
                .containsEntry("queue.1.t1", List.of(FIRST));
    }

    @Test
    void theVirtualAddressLeadsToAnOnlyTaskThatIsNotHealthyIfItHidesItsHostname() {
        var member = starting("t1", FIRST, "Queue");
        var stopping =
                task("t2", SECOND, false, "queue").toBuilder().setStopping(true).build();
        assertThat(addresses(member)).containsEntry("queue", List.of(VIP));
        assertThat(balanced(member)).containsExactly(FIRST);
        assertThat(balanced(member, stopping)).containsExactly(FIRST);

        assertThat(balanced(stopping)).isEmpty();
        assertThat(balanced(starting("t1", FIRST, "queue-1")))
                .as("another hostname")
                .isEmpty();
        assertThat(balanced(member, starting("t2", SECOND, "queue")))
                .as("replicas")
                .isEmpty();
        assertThat(balanced(member, task("t2", SECOND, true, "queue")))
                .as("an update that starts first")
                .containsExactly(SECOND);
    }

    private static Set<Ipv4> balanced(NetworkEndpoint... tasks) {
        return ServicePlan.vips(tables(VIP.toString(), tasks)).get(VIP).backends();
    }
}
