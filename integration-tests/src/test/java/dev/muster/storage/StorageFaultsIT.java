package dev.muster.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.TestCluster;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Moves with a fault at each step, and backups under load. {@code MUSTER_BACKUPS} sets their number. One host has ext4, and the
 * other btrfs, or what {@code MUSTER_FILE_SYSTEM} names, such as xfs.
 */
@OnCluster(managers = 1, workers = 2)
@Tag("group.storage")
class StorageFaultsIT {
    private final TestCluster cluster;
    private final Shop shop;
    private int home = 2;

    StorageFaultsIT(TestCluster cluster) throws IOException {
        this.cluster = cluster;
        this.shop = new Shop(cluster, System.getenv().getOrDefault("MUSTER_FILE_SYSTEM", "btrfs"), "ext4");
    }

    @AfterAll
    void stopTarget() {
        shop.close();
    }

    private int other() {
        return 5 - home;
    }

    private String status(String operation) {
        return shop.type("muster volume status | grep " + operation).ok();
    }

    private void awaitStatus(String operation, String words) {
        Eventually.within(
                Shop.SOON.multipliedBy(2), () -> assertThat(status(operation)).containsPattern(words));
    }

    @Test
    @Order(1)
    void theDatabasesRun() {
        // SQLite's writer ignores the stop signal, so the tasks stop for as long as a test needs to act.
        shop.deployOnSecond("muster.backup: '0 0 29 2 *'", "8s");
        shop.type("muster backup target " + shop.target()).ok();
    }

    @ParameterizedTest
    @Order(2)
    @CsvSource({
        "copying, poweroff, source",
        "copying, poweroff, target",
        "stopping, poweroff, source",
        "stopping, poweroff, target",
        "switching, poweroff, source",
        "switching, poweroff, target",
        "done, poweroff, source",
        "done, poweroff, target",
        "switching, kill, source",
        "switching, kill, target",
        "switching, kill, manager"
    })
    void aFaultDuringAMoveLeavesOneHomeWithAllWrites(String step, String fault, String victim) {
        // A cut between the two hosts holds the move in a step that copies.
        if (step.equals("copying")) {
            cluster.host("partition", 2, "3");
        }
        var operation =
                shop.type("muster volume move -d shop_db node-" + other()).ok();
        if (step.equals("switching")) {
            awaitStatus(operation, "stopping");
            cluster.host("partition", 2, "3");
        }
        awaitStatus(operation, step);
        int host = victim.equals("manager") ? 1 : victim.equals("source") ? home : other();
        cluster.host(fault, host);
        cluster.heal();
        cluster.host("start", host);

        awaitStatus(operation, "done|failed");
        home = status(operation).contains("failed") ? home : other();
        shop.requireAllWrites(home);
        shop.awaitOnlyCopy(home);
    }

    @Test
    @Order(3)
    void aFullDiskFailsAMoveAndHarmsNoService() {
        var filler = cluster.dir() + "/node-" + other() + "/volumes/.filler";
        var tasks = shop.type("docker service ps -q shop_db").ok();
        cluster.type(
                        other(),
                        "fallocate -l $(($(df --output=avail $(dirname " + filler + ") | tail -1) - 20000))K " + filler)
                .ok();
        assertThat(shop.type("muster volume move shop_db node-" + other()).err())
                .containsPattern("space|free");
        cluster.type(other(), "rm " + filler + " && sync").ok();
        assertThat(shop.type("docker service ps -q shop_db").ok()).isEqualTo(tasks);
    }

    @Test
    @Order(4)
    void everyBackupUnderLoadOpens() {
        int backups = Integer.parseInt(System.getenv().getOrDefault("MUSTER_BACKUPS", "10"));
        for (int number = 1; number <= backups; number++) {
            if (number == backups / 2) {
                shop.type("muster volume move shop_db node-" + other()).ok();
                home = other();
                shop.requireAllWrites(home);
            }
            var before = shop.acknowledged();
            shop.type("muster volume backup shop_db").ok();
            for (var database : List.of("db", "lite")) {
                shop.type("muster volume restore --node node-1 --as " + database + number + " shop_" + database)
                        .ok();
            }
            assertThat(shop.liteRows(1, "lite" + number)).containsAll(before.get("lite"));
            assertThat(shop.type("echo 'select n from writes' | docker run --rm -i --network none -u postgres -v db"
                                    + number
                                    + ":/var/lib/postgresql/data --entrypoint sh postgres:15-alpine -c 'rm"
                                    + " $PGDATA/postmaster.pid; postgres --single'")
                            .ok())
                    .contains(before.get("db").getFirst(), before.get("db").getLast());
            shop.type("docker volume rm db" + number + " lite" + number).ok();
        }
    }

    @Test
    @Order(5)
    void aTargetThatIsAwayFailsTheBackupAndHarmsNoService() {
        var tasks = shop.type("docker service ps -q shop_db").ok();
        shop.close();
        assertThat(shop.type("muster volume backup shop_db").err()).contains("has failed", "target");
        assertThat(shop.type("muster backup ls shop_db").lines())
                .last()
                .asString()
                .contains("failed: ");
        assertThat(shop.type("docker service ps -q shop_db").ok()).isEqualTo(tasks);
        shop.requireAllWrites(home);
    }
}
