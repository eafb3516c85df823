package dev.muster.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Migration.Step;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.TestCluster;
import java.io.IOException;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A stack with a database under writes moves from Docker Swarm to Muster, back, and there again. */
@OnCluster(managers = 1, workers = 1, docker = true)
@Tag("group.migration")
class MigrationIT {
    private final TestCluster cluster;
    private final Side swarm;
    private final Side muster;
    private final Migrations migrations;
    private final Store store;

    MigrationIT(TestCluster cluster) throws IOException {
        this.cluster = cluster;
        swarm = Side.swarm(cluster);
        muster = Side.muster(cluster);
        migrations = new Migrations(cluster);
        store = new Store(cluster, "shop");
    }

    @Test
    @Order(1)
    void thePlanChangesNothing() throws IOException {
        swarm.awaitServices(Store.SERVICES);
        store.requireIn(swarm, muster);
        String before = swarm.state() + muster.state();

        assertThat(cluster.type(1, "muster migrate plan").ok()).contains("shop", "with a pause");

        assertThat(swarm.state() + muster.state()).isEqualTo(before);
        assertThat(migrations.list()).isEmpty();
    }

    @Test
    @Order(2)
    void runMovesTheStackWithItsDataAndSecrets() throws IOException {
        var services = swarm.services();

        cluster.type(1, "muster migrate run --yes").ok();

        migrations.await(Step.MOVED);
        store.requireIn(muster, swarm);
        assertThat(muster.services()).containsExactlyInAnyOrderElementsOf(services);
        assertThat(swarm.services())
                .as("without the service that has read the secrets")
                .isEqualTo(services);
    }

    @Test
    @Order(3)
    void theUnchangedStackFileRestartsNoTask() {
        var tasks = muster.tasks();
        var containers = muster.containers();

        cluster.type(1, store.deployment()).ok();

        store.awaitWrites();
        assertThat(muster.tasks()).isEqualTo(tasks);
        assertThat(muster.containers()).isNotEmpty().isEqualTo(containers);
    }

    @Test
    @Order(4)
    void backReturnsTheNewestData() throws IOException {
        cluster.type(1, "muster migrate back --yes").ok();

        migrations.await(Step.RETURNED);
        store.requireIn(swarm, muster);
    }

    @Test
    @Order(5)
    void finishAfterASecondRunLeavesOnlyWhatGuardsABindMount() throws IOException {
        cluster.type(1, "muster migrate run --yes").ok();
        var containers = muster.containers();

        cluster.type(1, "muster migrate finish --yes").ok();

        assertThat(swarm.services()).containsExactlyInAnyOrder("shop_writer", "shop-job");
        assertThat(migrations.list()).isEmpty();
        store.requireIn(muster, swarm);
        assertThat(muster.containers()).isEqualTo(containers);
    }
}
