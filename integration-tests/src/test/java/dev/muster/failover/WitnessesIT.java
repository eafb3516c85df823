package dev.muster.failover;

import static dev.muster.failover.GuardedStack.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.SwarmView;
import dev.muster.cluster.TestCluster;
import dev.muster.releases.Outside;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Witnesses and daemons fail. The label must not turn that into an outage. */
@OnCluster(managers = 3, workers = 2)
@Tag("group.failover")
class WitnessesIT {
    private static final int HOME = 4;
    private static final int STANDBY = 5;
    private static final List<Integer> MANAGERS = List.of(1, 2, 3);
    private static final List<Integer> HOSTS = List.of(1, 2, 3, HOME, STANDBY);

    private final TestCluster cluster;
    private final SwarmView swarm;
    private final Outside outside;
    private GuardedStack stack;

    WitnessesIT(TestCluster cluster) {
        this.cluster = cluster;
        this.swarm = new SwarmView(cluster);
        this.outside = new Outside(cluster);
        cluster.type(
                        1,
                        "echo " + outside.receiverUrl()
                                + " | docker secret create chat - && muster swarm update --notify chat")
                .ok();
    }

    @AfterAll
    void close() {
        outside.close();
        if (stack != null) {
            stack.close();
        }
    }

    @Test
    @Order(1)
    void aHomeThatLeadsFailsOver() {
        int leader = swarm.leader(1);
        int follower = leader % 3 + 1;
        try (var led = new GuardedStack(cluster, follower, leader, STANDBY, "led", "10m")) {
            led.awaitProtected();
            assertThat(swarm.leader(follower)).isEqualTo(leader);

            cluster.host("poweroff", leader);

            led.awaitFailover();
            cluster.host("start", leader);
            led.assertFailedOver(outside);
            led.remove();
        }
        swarm.awaitReachable(SOON, leader, follower);
    }

    @Test
    @Order(2)
    void aHomeThatIsCutFromTheLeaderRunsOn() {
        stack = new GuardedStack(cluster, 1, HOME, STANDBY, "shop", "10m");
        stack.awaitProtected();

        cluster.host("partition", HOME, "" + swarm.leader(1));

        outlastALease();
        assertThat(swarm.nodes(1)).contains("node-4 Ready");
        cluster.heal();
        assertRanOn();
    }

    @Test
    @Order(3)
    void aLostStandbyNodeIsOnlyReported() {
        cluster.host("poweroff", STANDBY);

        outlastALease();
        stack.awaitStatus("shop_db would not fail over.* node-5, which is down");
        cluster.host("start", STANDBY);
        assertRanOn();
    }

    @Test
    @Order(4)
    void aHomeThatIsCutOffWithItsStandbyNodeRunsOnThere() {
        List.of(HOME, STANDBY).forEach(host -> cluster.host("partition", host, "1", "2", "3"));

        Eventually.within(SOON, () -> assertThat(swarm.nodes(1)).contains("node-4 Down", "node-5 Down"));
        stack.awaitStatus("shop_db does not fail over", "shop_writer does not fail over");
        outlastALease();
        stack.awaitClientsOn(HOME, STANDBY);
        cluster.heal();
        assertRanOn();
    }

    @Test
    @Order(5)
    void allDaemonsStopAndStartAgain() {
        HOSTS.forEach(host -> cluster.host(host == HOME ? "kill" : "stop", host));

        outlastALease();
        stack.awaitAllClients();
        HOSTS.parallelStream().forEach(host -> cluster.host("start", host));
        assertRanOn();
    }

    @Test
    @Order(6)
    void theStandbyNodeAloneKeepsTheLease() {
        MANAGERS.forEach(host -> cluster.host("poweroff", host));

        outlastALease();
        stack.awaitClientsOn(HOME, STANDBY);
        MANAGERS.parallelStream().forEach(host -> cluster.host("start", host));
        assertRanOn();
    }

    /** The tasks may freeze until the managers have heard of it. */
    @Test
    @Order(7)
    void aBlockedVxlanPortGivesAWarning() {
        cluster.type(
                        HOME,
                        "nft 'add table inet firewall; add chain inet firewall in { type filter hook input priority 0; }; add rule inet firewall in udp dport 4789 drop'")
                .ok();

        stack.both().forEach(service -> stack.awaitStatus(service.name() + " would not fail over.* gets no answer"));
        stack.awaitClientsOn(HOME);
        stack.writer.assertFirstTaskWrites();
        cluster.type(HOME, "nft delete table inet firewall").ok();
        stack.awaitProtected();
        stack.assertKept();
    }

    /** A lease lasts 15 s. */
    private void outlastALease() {
        cluster.outside("sleep", "25").ok();
    }

    private void assertRanOn() {
        stack.awaitProtected();
        stack.assertKept();
        stack.both().forEach(Guarded::assertNeverFrozen);
    }
}
