package dev.muster.failover;

import static dev.muster.failover.GuardedStack.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.TestCluster;
import dev.muster.releases.Outside;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The ways to lose a home, in the smallest cluster that can fail over. */
@OnCluster(managers = 1, workers = 2)
@Tag("group.failover")
class LostHomeIT {
    private final TestCluster cluster;
    private final Outside outside;
    private GuardedStack recent;

    LostHomeIT(TestCluster cluster) {
        this.cluster = cluster;
        this.outside = new Outside(cluster);
        List.of(2, 3).forEach(host -> cluster.host("disk", host, "ext4"));
        cluster.type(
                        1,
                        "echo " + outside.receiverUrl()
                                + " | docker secret create chat - && muster swarm update --notify chat")
                .ok();
    }

    @AfterAll
    void close() {
        outside.close();
    }

    private GuardedStack deploy(String name, int home, String maxLoss) {
        return new GuardedStack(cluster, 1, home, home == 2 ? 3 : 2, name, maxLoss);
    }

    private GuardedStack deployProtected(String name, int home) {
        var stack = deploy(name, home, "10m");
        stack.awaitProtected();
        return stack;
    }

    @Test
    @Order(1)
    void anIsolatedHomeFreezesAndFailsOverUnlessTheCopyIsTooOld() {
        try (var strict = deploy("strict", 2, "1s")) {
            recent = deployProtected("cut", 2);

            cluster.host("partition", 2);

            recent.both().forEach(Guarded::awaitFrozen);
            recent.awaitFailover();
            assertThat(GuardedStack.awaitNotification(outside, "strict_db does not fail over"))
                    .contains("more would be lost than the 1 s");
            cluster.heal();
            recent.both().forEach(Guarded::awaitKilled);
            recent.assertFailedOver(outside);
            recent.assertOldDataIsKept(outside);
            strict.awaitAllClients();
            strict.db.assertFirstTaskWrites();
            assertThat(strict.missingOn(2)).isEmpty();
            strict.remove();
        }
    }

    @Test
    @Order(2)
    void aHomeWithoutPowerFailsOverExceptForWhatHasDoneSoWithinTheHour() {
        try (var stack = deployProtected("off", 3);
                var again = recent) {
            again.both().forEach(again::assertStaysOnStandby);
            again.awaitStatus(
                    "cut_db would not fail over.* once an hour", "cut_writer would not fail over.* once an hour");
            var lostBefore = again.missingOn(3);

            cluster.host("poweroff", 3);

            stack.awaitFailover();
            for (var service : again.both()) {
                again.awaitStatus(service.name() + " does not fail over.* at most once an hour");
                assertThat(service.tasks("{{.Node}}")).isEqualTo("node-3");
            }
            cluster.host("start", 3);
            stack.assertFailedOver(outside);
            stack.assertOldDataIsKept(outside);
            again.awaitAllClients();
            assertThat(again.missingOn(3)).isEqualTo(lostBefore);
            stack.remove();
            again.remove();
        }
    }

    @Test
    @Order(3)
    void aHomeThatCannotSendFailsOver() {
        failsOver("mute", () -> cluster.host("mute", 2), cluster::heal);
    }

    @Test
    @Order(4)
    void aHomeThatCannotReceiveFailsOverWithoutItsDaemon() {
        failsOver("deaf", () -> List.of("kill", "deafen").forEach(verb -> cluster.host(verb, 2)), () -> {
            cluster.heal();
            cluster.host("start", 2);
        });
    }

    private void failsOver(String name, Runnable fault, Runnable repair) {
        try (var stack = deployProtected(name, 2)) {
            fault.run();

            stack.both().forEach(Guarded::awaitFrozen);
            stack.awaitFailover();
            repair.run();
            stack.both().forEach(Guarded::awaitKilled);
            stack.assertFailedOver(outside);
            stack.remove();
        }
    }

    @Test
    @Order(5)
    void aHomeWhoseDaemonIsDeadServesOnAndThenFailsOver() {
        try (var stack = deployProtected("dead", 2)) {
            cluster.host("kill", 2);

            Eventually.within(
                    SOON, () -> assertThat(stack.db.tasks("{{.Error}}")).contains("which is down"));
            stack.awaitClientsOn(1, 2, 3);
            stack.both().forEach(Guarded::assertFirstTaskWrites);
            stack.both().forEach(Guarded::awaitFrozen);
            stack.awaitFailover();
            cluster.host("start", 2);
            stack.both().forEach(Guarded::awaitKilled);
            stack.assertFailedOver(outside);
            assertThat(stack.missingOn(3)).as("the writes after the last copy").isNotEmpty();
            stack.assertOldDataIsKept(outside);
            stack.remove();
        }
    }

    /** Clocks go on here, so the guards and the daemon stay stopped: in a real VM they would take the lease for valid. */
    @Test
    @Order(6)
    void aResumedHomeTakesNoWriteThroughItsPeers() {
        try (var stack = deployProtected("paused", 2)) {
            var old = stack.db;
            var address = cluster.type(
                            2,
                            "docker inspect -f '{{.NetworkSettings.Networks.paused_default.IPAddress}}' "
                                    + old.firstContainer())
                    .ok();
            var query =
                    "docker exec $(docker ps -qf name=paused_client) psql -qAt -c 'select 1' 'user=postgres connect_timeout=5 host="
                            + address + "'";
            assertThat(cluster.type(3, query).ok()).isEqualTo("1");
            var stopped = cluster.type(
                            2, "echo $(cat " + cluster.dir() + "/hosts/node-2/musterd.pid) $(pgrep -f '[g]uard.sh')")
                    .ok();
            cluster.type(2, "kill -STOP " + stopped).ok();
            cluster.host("pause", 2);
            stack.awaitFailover();

            cluster.host("resume", 2);

            Eventually.within(SOON, () -> assertThat(old.lateWrites()).hasSizeGreaterThan(10));
            for (int peer : List.of(1, 3)) {
                assertThat(cluster.type(peer, query).err()).contains("connection to server at");
            }
            cluster.type(2, "kill -CONT " + stopped).ok();
            stack.both().forEach(Guarded::awaitKilled);
            stack.awaitAllClients();
            stack.both().forEach(stack::assertStaysOnStandby);
            assertThat(old.lateWrites()).allMatch(write -> write.cameThrough(2));
            stack.assertAnnounced(
                    outside,
                    stack.missingOn(3).stream()
                            .filter(write -> !write.cameThrough(2))
                            .toList());
        }
    }
}
