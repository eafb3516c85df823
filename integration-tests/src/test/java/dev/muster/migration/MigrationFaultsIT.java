package dev.muster.migration;

import static dev.muster.migration.Interruptions.Fault.COMMAND;
import static dev.muster.migration.Interruptions.Fault.DAEMON;
import static dev.muster.migration.Interruptions.Fault.LEADER;
import static dev.muster.migration.Interruptions.Fault.POWER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Migration.Step;
import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.SwarmView;
import dev.muster.cluster.TestCluster;
import dev.muster.migration.Interruptions.Hit;
import java.io.IOException;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Migrations under faults. Each test makes its own services and removes them, so it can also run alone. */
@OnCluster(managers = 1, workers = 2, docker = true)
@Tag("group.migration")
class MigrationFaultsIT {
    private static final String RUN = "muster migrate run --yes";
    private static final String BACK = "muster migrate back --yes";
    private static final String GUIDE = "stack deploy --with-registry-auth -c "
            + TestCluster.repository().resolve("deploy/examples/guide/docker-stack.yml") + " myapp";

    /** The service 'link' makes one group of both stacks. It takes long enough to start and to stop for a fault to hit these steps. */
    private static final String GUIDE_AND_LINK = """
        for node in node-2 node-3; do docker node update --label-add environment=production $node; done
        for secret in db_password jwt_secret; do printf swordfish | docker secret create $secret -; done
        cd $DIR
        openssl req -x509 -newkey ec -nodes -subj /CN=myapp -pkeyopt ec_paramgen_curve:P-256 -keyout ssl_key -out ssl_cert
        for secret in ssl_cert ssl_key; do docker secret create $secret $secret; done
        docker $GUIDE
        docker service create -d --name link --network myapp_frontend --network $NETWORK --constraint node.labels.type==database \\
            --stop-grace-period 8s --health-cmd 'test -e /dev/shm/up' --health-interval 2s --health-retries 30 \\
            busybox:1.36 sh -c 'sleep 8; touch /dev/shm/up; sleep 1d'
        """;

    private final TestCluster cluster;
    private final Side swarm;
    private final Side muster;
    private final Migrations migrations;

    MigrationFaultsIT(TestCluster cluster) {
        this.cluster = cluster;
        swarm = Side.swarm(cluster);
        muster = Side.muster(cluster);
        migrations = new Migrations(cluster);
    }

    @Test
    @Order(1)
    void runBackAndRunLoseNoWriteWhenEachStepIsInterrupted() throws IOException {
        var store = new Store(cluster, "shop");
        swarm.type(
                        1,
                        GUIDE_AND_LINK
                                .replace(
                                        "$DIR", cluster.dir().resolve("outside").toString())
                                .replace("$GUIDE", GUIDE)
                                .replace("$NETWORK", store.network()))
                .ok();
        int services = Store.SERVICES + 4;
        swarm.awaitServices(services);

        try (var _ = new PostgresWatch(cluster);
                var interrupt = new Interruptions(cluster)) {
            interrupt.during(
                    RUN,
                    Step.MOVED,
                    new Hit(Step.COPYING, LEADER),
                    new Hit(Step.PREPARING, DAEMON),
                    new Hit(Step.STOPPING_SWARM, POWER),
                    new Hit(Step.MOVING_VOLUMES, LEADER),
                    new Hit(Step.STARTING, DAEMON));
            muster.awaitServices(services);
            store.requireIn(muster, swarm);
            requireGuideAnswers();
            assertThat(swarm.services())
                    .as("without the service that has read the secrets")
                    .hasSize(services);
            store.requireTokenOnNoDisk();

            interrupt.during(
                    BACK,
                    Step.RETURNED,
                    new Hit(Step.PREPARING_RETURN, COMMAND),
                    new Hit(Step.STOPPING, DAEMON),
                    new Hit(Step.RETURNING_VOLUMES, POWER),
                    new Hit(Step.STARTING_SWARM, LEADER));
            swarm.awaitServices(services);
            store.requireIn(swarm, muster);

            interrupt.during(
                    RUN,
                    Step.MOVED,
                    new Hit(Step.STOPPING_SWARM, COMMAND),
                    new Hit(Step.MOVING_VOLUMES, DAEMON),
                    new Hit(Step.STARTING, POWER));
            muster.awaitServices(services);
            store.requireIn(muster, swarm);
        }

        var tasks = muster.tasks();
        cluster.type(1, "muster " + GUIDE + " --detach && " + store.deployment())
                .ok();
        requireGuideAnswers();
        assertThat(muster.tasks())
                .as("the tasks after a deploy of the unchanged files")
                .isEqualTo(tasks);
        store.requireTokenOnNoDisk();
        finish();
    }

    private void requireGuideAnswers() {
        for (int host = 1; host <= 3; host++) {
            requireAnswer("https://" + cluster.address(host) + "/api/health");
        }
    }

    private void requireAnswer(String url) {
        Eventually.within(
                Side.SOON, () -> cluster.outside("curl", "-fsSkm", "5", url).ok());
    }

    @Test
    @Order(2)
    void aGroupThatNeverBecomesReadyGoesBackWithItsData() throws IOException {
        var store = new Store(cluster, "picky");
        // It is healthy only on a node that has the swarm's ID.
        swarm.type(1, """
            docker service create -d --name picky --network %s --constraint node.hostname==node-1 --env 'NODE={{.Node.ID}}' --init \\
                --health-cmd "test \\$NODE = $(docker info -f '{{.Swarm.NodeID}}')" --health-interval 1s busybox:1.36 sleep 1d
            """.formatted(store.network())).ok();
        swarm.awaitServices(Store.SERVICES + 1);

        try (var _ = new PostgresWatch(cluster);
                var command = cluster.typeInBackground(1, RUN + " --timeout 45s")) {
            migrations.await(Step.STARTING);
            store.awaitWrites();
            assertThat(migrations.status()).as("Muster has acknowledged writes").startsWith("STARTING;");

            assertThat(command.awaitExit(Side.SOON)).as(command::out).isEqualTo(1);
            assertThat(command.out()).contains("is in the swarm");
        }

        assertThat(migrations.status()).startsWith("RETURNED;").containsPattern("failure: .*picky");
        swarm.awaitServices(Store.SERVICES + 1);
        store.requireIn(swarm, muster);
        assertThat(muster.services()).isEmpty();
        finish();
    }

    @Test
    @Order(3)
    void aServiceOnAWorkerKeepsAnImageThatOnlyDockerHasAndGetsMustersSocket() {
        var commit = "docker pull -q busybox:1.36; docker commit $(docker create busybox:1.36) onlyhere:1";
        swarm.type(2, commit).ok();
        swarm.type(1, """
docker service create -d --name local --constraint node.hostname==node-2 --no-resolve-image --stop-signal KILL \\
    --mount src=local,dst=/data --mount type=bind,src=/var/run/docker.sock,dst=/sock onlyhere:1 sh -c 'echo ran >>/data/log; sleep 1d'
""").ok();
        swarm.awaitServices(1);
        assertThat(cluster.type(1, RUN).err()).contains("muster image share --input -");
        var archive = cluster.dir().resolve("outside/onlyhere.tar");
        swarm.type(2, "docker save -o " + archive + " onlyhere:1").ok();
        cluster.type(1, "muster image share --input " + archive + " && " + RUN).ok();

        var inode = "stat -Lc %i ";
        assertThat(cluster.type(1, "muster exec local " + inode + "/sock").ok())
                .isEqualTo(cluster.type(2, inode + "${MUSTER_HOST#unix://}").ok());
        cluster.type(
                        1,
                        "muster service update -d --constraint-rm node.hostname==node-2 local && muster volume move local node-3")
                .ok();
        assertThat(cluster.type(1, BACK + " --discard-changes").err())
                .contains("Docker on node-3 lacks the image onlyhere:1");
        finish();
    }

    /** The last test, because it makes all nodes managers. */
    @Test
    @Order(4)
    void aGroupWithoutDataMovesWithoutAPauseWhileTheLeaderChanges() {
        muster.type(1, "docker node promote node-2 node-3").ok();
        swarm.type(1, "docker service create -d --name web --replicas 2 --publish 8090:80 nginx:alpine")
                .ok();
        swarm.awaitServices(1);
        assertThat(cluster.type(1, "muster migrate plan").ok()).contains("without a pause");

        overlap(RUN, Step.DRAINING_SWARM, swarm, muster);
        migrations.await(Step.MOVED);
        assertThat(swarm.containers()).isEmpty();
        requireAnswer(cluster.address(3) + ":8090");

        overlap(BACK, Step.DRAINING, muster, swarm);
        migrations.await(Step.RETURNED);
        assertThat(muster.containers()).isEmpty();
        swarm.awaitServices(1);
        finish();
    }

    /** The old containers still run when the new ones are ready. Then the leader dies, and another manager takes over. */
    private void overlap(String line, Step draining, Side from, Side to) {
        var view = new SwarmView(cluster);
        Eventually.within(Side.SOON, () -> assertThat(view.managers(1)).hasSize(3));
        var old = from.containers();

        cluster.type(1, line + " --detach").ok();
        migrations.await(draining);
        assertThat(from.containers()).hasSize(2).isEqualTo(old);
        assertThat(to.containers()).hasSize(2);

        int leader = view.leader(1);
        assertThat(migrations.status()).startsWith(draining + ";");
        cluster.host("kill", leader);
        Eventually.within(
                Side.SOON, () -> assertThat(view.leader(leader % 3 + 1)).isNotEqualTo(leader));
        cluster.host("start", leader);
    }

    private void finish() {
        cluster.type(1, "muster migrate finish --yes").ok();
        swarm.removeServices();
        muster.removeServices();
    }
}
