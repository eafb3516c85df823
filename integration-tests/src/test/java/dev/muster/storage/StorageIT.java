package dev.muster.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.TestCluster;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two databases under writes are moved, backed up, restored and promoted, and outlive all their hosts. */
@OnCluster(managers = 1, workers = 2)
@Tag("group.storage")
class StorageIT {
    private static final String BACKUPS = "muster.backup: '0 0 29 2 *'";

    private final TestCluster cluster;
    private final Shop shop;
    private String passwords = "";
    private Map<String, List<String>> backedUp = Map.of();

    StorageIT(TestCluster cluster) throws IOException {
        this.cluster = cluster;
        this.shop = new Shop(cluster, "xfs", "ext4");
    }

    @AfterAll
    void stopTarget() {
        shop.close();
    }

    private String password(String kind) {
        return passwords.replaceFirst("(?s).*" + kind + " password: +(\\S+).*", "$1");
    }

    @Test
    @Order(1)
    void aMoveLosesNoWriteAndTakesAlongWhatIsUsedTogether() {
        shop.deployOnSecond(BACKUPS, "1s");
        assertThat(shop.type("muster volume move shop_db node-3").ok())
                .contains("move of shop_db, shop_lite to node-3: done");
        shop.requireAllWrites(3);
        shop.awaitOnlyCopy(3);
    }

    @Test
    @Order(2)
    void aBackupUnderWritesCanBeRestoredAlsoByPlainRestic() {
        assertThat(shop.type("muster volume backup shop_db").err()).contains("no backup target");
        passwords = shop.type("muster backup target " + shop.target()).ok();
        var before = shop.acknowledged();
        shop.type("muster volume backup shop_db").ok();
        shop.awaitWrites();
        var later = shop.acknowledged("db").getLast();

        assertThat(shop.type("muster backup ls shop_lite").lines())
                .last()
                .asString()
                .contains("node-3")
                .endsWith("ok");
        assertThat(cluster.outside(
                                "sh",
                                "-c",
                                "RESTIC_PASSWORD=" + password("Volumes") + " restic --no-cache -r " + shop.target()
                                        + "/volumes dump --host shop_db latest /_data/PG_VERSION")
                        .ok())
                .isEqualTo("15");
        assertThat(shop.type("muster volume restore --at 2020-01-01T00:00:00Z shop_db")
                        .err())
                .contains("has failed");
        shop.type("muster volume restore --as copy --node node-2 shop_lite").ok();
        assertThat(shop.liteRows(2, "copy")).containsAll(before.get("lite"));

        shop.type("muster volume restore shop_db").ok();
        assertThat(shop.requireWrites(3, before).get("db")).doesNotContain(later);
        shop.forgetWrites();
    }

    @Test
    @Order(3)
    void aDrainTakesTheVolumesAlongOnlyIfAsked() {
        shop.type("docker node update --availability pause node-1").ok();
        assertThat(shop.type("muster node update --availability drain node-3").err())
                .contains("--move-volumes node-3");
        shop.type("muster node update --availability drain --move-volumes node-3")
                .ok();
        shop.requireAllWrites(2);
        shop.awaitOnlyCopy(2);
        shop.type("docker node update --availability active node-3").ok();
    }

    @Test
    @Order(4)
    void theOldCopyIsPromotedIfTheNewHomeIsLostAfterAMove() {
        var before = shop.acknowledged();
        shop.type("muster volume move shop_db node-3").ok();
        cluster.host("poweroff", 3);
        awaitAdvice("is on node-3, which is down", "on node-2 (");

        assertThat(shop.type("muster volume restore --missing").err()).contains("gets the old copy of");
        shop.requireWrites(2, before);
        shop.forgetWrites();
        cluster.host("start", 3);
        shop.awaitOnlyCopy(2);
    }

    @Test
    @Order(5)
    void aStandbyCopyTakesOverAndTheHostThatReturnsGivesUpItsData() {
        var before = shop.acknowledged();
        shop.deploy(BACKUPS + ", muster.standby: 10s", "1s");
        awaitStandbyCopies(3);
        shop.awaitHome(2);
        cluster.host("poweroff", 2);
        awaitAdvice("is on node-2, which is down", "on node-3 (", "muster volume promote shop_db");

        shop.type("muster volume promote shop_db").ok();
        shop.requireWrites(3, before);
        shop.forgetWrites();
        cluster.host("start", 2);
        shop.awaitOnlyCopy(3);
        shop.requireAllWrites(3);
    }

    @Test
    @Order(6)
    void aHostThatJoinsAgainAsANewNodeKeepsAllWrites() {
        var oldNode = shop.type("docker node inspect -f '{{.ID}}' node-3").ok();
        var join = shop.type("docker swarm join-token worker | grep -o -- '--token .*'")
                .ok();
        cluster.host("partition", 3, "1");
        awaitAdvice("is on node-3, which is down");
        cluster.type(3, "muster swarm leave --force").ok();
        cluster.heal();
        cluster.type(3, "muster swarm join --advertise-addr " + cluster.address(3) + " " + join)
                .ok();
        awaitAdvice("use the same data on the new node node-3, unless that is only a clone: muster volume adopt shop_");

        shop.type("muster volume forget shop_db").ok();

        shop.requireAllWrites(3);
        assertThat(shop.type("muster volume status --format '{{.Name}} {{.Node}}'")
                        .lines())
                .contains("shop_db node-3", "shop_lite node-3")
                .noneMatch(line -> line.contains("@"));
        assertThat(shop.type("muster node rm " + oldNode).err()).isEmpty();
    }

    private void awaitStandbyCopies(int host) {
        Eventually.within(
                Shop.SOON,
                () -> assertThat(shop.type("sleep 2; muster volume status --format '{{.Standby}}'")
                                .lines())
                        .filteredOn(line -> line.startsWith("node-" + host))
                        .hasSize(2));
    }

    private void awaitAdvice(String... texts) {
        Eventually.within(
                Shop.SOON,
                () -> assertThat(shop.type("docker service ps --no-trunc shop_db")
                                .ok())
                        .contains(texts));
    }

    @Test
    @Order(7)
    void theCopyOfDeletedVolumesIsPromotedAfterADeployHasStartedEmpty() {
        awaitStandbyCopies(2);
        shop.type("muster stack rm --detach=false shop && docker node update --availability active node-1")
                .ok();
        var written = shop.acknowledged();
        Eventually.within(
                Shop.SOON,
                () -> assertThat(cluster.type(3, "docker ps -aq").ok()).isEmpty());
        Eventually.within(
                Shop.SOON,
                () -> assertThat(shop.type("muster volume status").ok())
                        .doesNotContainPattern("standby copy of .* to node"));
        cluster.type(3, "docker volume rm shop_db shop_lite").ok();
        Eventually.within(
                Shop.SOON,
                () -> assertThat(shop.type("muster backup status").lines())
                        .filteredOn(line -> line.contains("it was deleted. To get the old copy of"))
                        .hasSize(2));
        var labels = BACKUPS + ", muster.standby: 10s";
        assertThat(shop.tryDeploy("", labels, "1s").err())
                .contains(
                        "starts on an empty volume because shop_db was deleted",
                        "Nothing was changed",
                        "--accept shop_db");
        assertThat(shop.type("docker service ls -q -f name=shop").ok()).isEmpty();
        shop.tryDeploy("--accept shop_db --accept shop_lite", labels, "1s").ok();
        shop.awaitWrites();
        assertThat(shop.type("muster volume restore shop_db").err()).contains("muster volume promote --force shop_db");

        var promotion = shop.type("muster volume promote --force shop_db");

        promotion.ok();
        var kept = new HashMap<>(written);
        kept.replaceAll((database, rows) -> {
            var copiedAt = Instant.parse(
                    promotion.err().replaceFirst("(?s).*?shop_" + database + " gets the old copy of (\\S+).*", "$1"));
            return rows.stream()
                    .filter(row -> Long.parseLong(row) < copiedAt.toEpochMilli())
                    .toList();
        });
        assertThat(kept.values()).noneMatch(List::isEmpty);
        shop.requireWrites(2, kept);
        shop.forgetWrites();
        shop.awaitWrites();
    }

    @Test
    @Order(8)
    void aRehearsalReadsTheBackupsAndChangesNothing() {
        backedUp = shop.acknowledged();
        shop.type("docker pull busybox && docker tag busybox own:1 && muster image share --from node own:1")
                .ok();
        shop.type("muster volume backup shop_db && muster swarm backup --to-target")
                .ok();
        cluster.requireCleanLogs();
        List.of(3, 2, 1).forEach(host -> cluster.host("poweroff", host));
        cluster.outside("rm", "-rf", cluster.dir() + "/node-1").ok();
        cluster.host("start", 1);
        var files = filesAtTarget();

        assertThat(shop.type("echo " + password("State") + " | muster swarm restore --advertise-addr "
                                + cluster.address(1) + " --from " + shop.target())
                        .ok())
                .contains("muster swarm confirm");
        cluster.host("poweroff", 1);
        cluster.host("start", 1);
        Eventually.within(
                Shop.SOON,
                () -> assertThat(shop.type("muster status").out()).contains("muster swarm confirm", "node-2 is down"));

        assertThat(shop.type("muster backup ls shop_lite").lines()).hasSizeGreaterThan(1);
        shop.type("muster volume restore --as rehearsed shop_lite").ok();
        assertThat(shop.liteRows(1, "rehearsed")).containsAll(backedUp.get("lite"));
        assertThat(shop.type("docker run --rm -v rehearsed:/data busybox ls /data")
                        .lines())
                .contains("db");
        assertThat(shop.type("muster swarm backup --to-target").err()).contains("muster swarm confirm");
        assertThat(shop.type("muster volume restore --missing").err()).contains("muster swarm confirm");
        assertThat(shop.type("docker ps -aq -f name=shop_").ok()).isEmpty();
        assertThat(filesAtTarget()).isEqualTo(files);
    }

    /** With the times of the directories, which also show a lock that has come and gone. */
    private List<String> filesAtTarget() {
        return cluster.outside("find", cluster.dir() + "/outside/backups", "-printf", "%p %s %T@\\n").lines().stream()
                .sorted()
                .toList();
    }

    @Test
    @Order(9)
    void twoMoreCommandsBringEverythingBackAfterAllHostsAreLost() {
        assertThat(shop.type("muster swarm confirm").ok()).contains("Starts tasks of: shop_db, shop_lite, shop_writer");
        shop.type("muster volume restore --missing").ok();
        shop.requireWrites(1, backedUp);
        assertThat(shop.type("docker run --rm own:1 echo shared").ok()).isEqualTo("shared");
        assertThat(shop.type("muster image ls --shared --format '{{.Name}} {{.Copies}}'")
                        .ok())
                .isEqualTo("own:1 1/1");
    }
}
