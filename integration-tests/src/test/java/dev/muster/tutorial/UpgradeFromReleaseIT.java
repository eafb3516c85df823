package dev.muster.tutorial;

import static dev.muster.tutorial.ReleasedCluster.SOON;
import static dev.muster.tutorial.ReleasedCluster.WORKER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Background;
import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.Run;
import dev.muster.cluster.SwarmView;
import dev.muster.cluster.TestCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/**
 * {@code node upgrade} takes a cluster with autolock from the last release's package to this build's, as the manual
 * says, under requests and writes, while volumes are copied and moved.
 */
@Tag("group.upgrade")
@OnCluster(managers = 2, workers = 1, empty = true)
@EnabledIf(
        value = "dev.muster.tutorial.ReleasedCluster#hasHistory",
        disabledReason = "the release cannot be built from a shallow clone or an archive")
class UpgradeFromReleaseIT {
    private static final Duration UPGRADE = Duration.ofMinutes(15);

    private static final String COMMAND = "unpacked/usr/bin/muster node upgrade --package new";
    private static final String DAEMON = "systemctl show --property MainPID --value musterd";
    private static final String USUAL_HEARTBEAT = "4s";
    private static final String RAISED = "Raised the heartbeat period from 4s to 1m30s";
    private static final String SET_BACK = "Restored the heartbeat period to 4s.";

    /**
     * The daemon ends without telling the leader, as it does if no leader
     * answers. It then stays away for more than three heartbeats.
     */
    private static final String SILENT_AND_SLOW = """
        [Service]
        KillSignal=SIGKILL
        ExecStartPre=/bin/sleep 13
        """;

    private final TestCluster cluster;
    private final SwarmView swarm;
    private final ReleasedCluster shop;
    private final UpgradedVolumes volumes;
    private final UpgradedSingleTasks singles;
    private String oldVersion;
    private String newVersion;

    UpgradeFromReleaseIT(TestCluster cluster) {
        this.cluster = cluster;
        this.swarm = new SwarmView(cluster);
        this.shop = new ReleasedCluster(cluster);
        this.volumes = new UpgradedVolumes(cluster);
        this.singles = new UpgradedSingleTasks(cluster);
    }

    @Test
    @Order(1)
    void theReleaseRunsAStack() throws IOException {
        oldVersion = shop.install();
        singles.create();
        volumes.beginCopyAndMove();
    }

    @Test
    @Order(2)
    void aHostThatSshCannotReachStopsTheUpgradeBeforeAnyChange() throws IOException {
        newVersion = shop.copyPackages(TestCluster.debianPackage().getParent(), 1, "new");
        cluster.type(1, "dpkg-deb --extract new/muster_*.deb unpacked").ok();
        // The first host cannot log in to itself, and root cannot log in to the worker.
        cluster.type(1, "rm /root/.ssh/authorized_keys /home/deploy/.ssh/authorized_keys")
                .ok();
        cluster.type(WORKER, "rm /root/.ssh/authorized_keys").ok();
        List<String> daemons = shop.onEachHost(DAEMON);

        Run refused = cluster.type(1, COMMAND);

        assertThat(refused.exit()).as("%s", refused).isEqualTo(1);
        assertThat(refused.out()).startsWith("node-3   cannot be upgraded: ").contains("Permission denied");
        assertThat(refused.err()).isEqualTo("No node was changed.\n");
        assertThat(shop.onEachHost(DAEMON)).isEqualTo(daemons);
    }

    @Test
    @Order(3)
    void ctrlCSetsTheHeartbeatBack() {
        cluster.type(1, "muster swarm update --dispatcher-heartbeat " + USUAL_HEARTBEAT)
                .ok();

        try (Background upgrade = startUpgrade()) {
            cluster.type(1, "kill -INT $(cat pid)").ok();
            assertThat(upgrade.awaitExit(SOON)).as(upgrade.out()).isEqualTo(130);
            assertThat(upgrade.out()).contains(SET_BACK);
        }

        assertThat(heartbeat()).isEqualTo(USUAL_HEARTBEAT);
    }

    /** The next step finds the cluster as this command has left it. */
    @Test
    @Order(4)
    void infoWarnsOfTheHeartbeatThatAKilledCommandHasLeft() {
        try (Background upgrade = startUpgrade()) {
            cluster.type(1, "kill -KILL $(cat pid)").ok();
            assertThat(upgrade.awaitExit(SOON)).as(upgrade.out()).isNotZero();
        }

        assertThat(heartbeat()).isEqualTo("1m30s");
        assertThat(cluster.type(1, "unpacked/usr/bin/muster info").err())
                .contains("'muster swarm update --dispatcher-heartbeat 4s'");
    }

    @Test
    @Order(5)
    void theUpgradeKeepsEveryTaskRequestAndWrite() throws IOException {
        shop.addToUnit(WORKER, "slow.conf", SILENT_AND_SLOW);
        cluster.type(WORKER, "systemctl daemon-reload").ok();

        shop.keepsWorkingDuring(this::upgrade);

        singles.assertNotReplaced();

        assertThat(heartbeat()).isEqualTo(USUAL_HEARTBEAT);
        assertThat(shop.onEachHost("dpkg-query --show --showformat '${Version}' muster"))
                .containsOnly(newVersion);
        assertThat(cluster.type(1, "dpkg-query --show --showformat '${Version}' muster-docker")
                        .ok())
                .isEqualTo(newVersion);
        assertThat(cluster.type(1, "docker node ls --format '{{.EngineVersion}}'")
                        .lines())
                .hasSize(3)
                .allMatch(running -> running.endsWith(newVersion.substring(0, newVersion.indexOf('-'))));
    }

    private void upgrade() {
        try (Background upgrade = startUpgrade()) {
            // An installed command loses its files in the same way when it upgrades its own host.
            cluster.type(1, "rm -r unpacked").ok();
            upgrade.ends(UPGRADE);
            String upgraded = "   upgraded from " + oldVersion + " to " + newVersion;
            assertThat(upgrade.out().lines().skip(1))
                    .containsExactly("node-2" + upgraded, "node-1" + upgraded, "node-3" + upgraded, SET_BACK);
        }
    }

    @Test
    @Order(6)
    void aRepeatChangesNothing() {
        List<String> daemons = shop.onEachHost(DAEMON);

        Run again = cluster.type(1, "muster node upgrade --package new --ssh-user deploy");

        assertThat(again.lines()).hasSize(3).allMatch(line -> line.endsWith("already runs " + newVersion));
        assertThat(again.err()).isEmpty();
        assertThat(shop.onEachHost(DAEMON)).isEqualTo(daemons);
    }

    @Test
    @Order(7)
    void theMoveEndsAndAMissingDiskIsNoticed() throws IOException {
        volumes.finishMove();
        volumes.awaitCopyWithGeneration();
        cluster.type(WORKER, "rm /etc/systemd/system/musterd.service.d/slow.conf")
                .ok();

        volumes.bootWithoutDiskAndMountIt();

        Eventually.within(SOON, () -> shop.assertStored(shop.rows()));
    }

    @Test
    @Order(8)
    void aSingleTaskFindsItsFilesInItsImagesVolumeAndOnItsHost() {
        singles.assertNotReplaced();

        singles.restartWhileTheirHostIsPaused();
    }

    /** Returns while the command waits for the raised heartbeat to take effect. Its process id is in the file "pid". */
    private Background startUpgrade() {
        Background upgrade = cluster.typeInBackground(
                1, "echo $$ >pid; exec env --default-signal=INT " + COMMAND + " --ssh-user deploy");
        Eventually.within(SOON, () -> assertThat(upgrade.out()).contains("\n"));
        assertThat(upgrade.out()).startsWith(RAISED);
        return upgrade;
    }

    private String heartbeat() {
        return swarm.info(1, "Cluster.Spec.Dispatcher.HeartbeatPeriod");
    }
}
