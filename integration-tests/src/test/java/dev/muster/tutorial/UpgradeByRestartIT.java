package dev.muster.tutorial;

import static dev.muster.tutorial.ReleasedCluster.SOON;
import static dev.muster.tutorial.ReleasedCluster.WORKER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.FeatureLevel;
import dev.muster.cluster.Background;
import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.Run;
import dev.muster.cluster.TestCluster;
import java.io.IOException;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/**
 * A cluster from before the last release is upgraded as the upgrade notes say, under requests and writes. Its leader is
 * killed as it begins to convert the state.
 */
@Tag("group.upgrade")
@OnCluster(managers = 2, workers = 1, empty = true)
@EnabledIf(
        value = "dev.muster.tutorial.ReleasedCluster#hasHistory",
        disabledReason = "the release cannot be built from a shallow clone or an archive")
class UpgradeByRestartIT {
    /** Version 0.2.0. */
    private static final String RELEASE = "a46890f5";

    private static final String INSTALL = "dpkg --install new/muster_*.deb";

    /** A leader logs this just before it converts the state. */
    private static final String KILL_THE_LEADER = """
        journalctl --follow --lines 0 --unit musterd | {
            grep -q 'now has feature level %d' && systemctl kill --kill-whom main --signal KILL musterd && echo killed
        }
        """.formatted(FeatureLevel.PREVIOUS);

    private final TestCluster cluster;
    private final ReleasedCluster shop;
    private final UpgradedVolumes volumes;

    UpgradeByRestartIT(TestCluster cluster) {
        this.cluster = cluster;
        this.shop = new ReleasedCluster(cluster);
        this.volumes = new UpgradedVolumes(cluster);
    }

    @Test
    @Order(1)
    void theReleaseRunsAStack() throws IOException {
        shop.install(RELEASE);
        // So that systemd can start a killed manager again without anybody's help.
        cluster.type(1, "muster swarm update --autolock=false --dispatcher-heartbeat 90s")
                .ok();
        volumes.beginCopyAndMove();
        for (int host = 1; host <= WORKER; host++) {
            shop.copyPackages(TestCluster.debianPackage().getParent(), host, "new");
        }
    }

    @Test
    @Order(2)
    void theNewCommandRefusesTheOldDaemon() {
        cluster.type(1, "dpkg-deb --extract new/muster_*.deb unpacked").ok();

        Run refused = cluster.type(1, "unpacked/usr/bin/muster node upgrade --package new");

        assertThat(refused.exit()).as("%s", refused).isEqualTo(1);
        assertThat(refused.err()).contains(FeatureLevel.tooOld("(version 0.2.0)"));
    }

    @Test
    @Order(3)
    void theRestartKeepsEveryTaskRequestAndWrite() throws IOException {
        shop.keepsWorkingDuring(() -> {
            upgradeManagers();
            Eventually.within(
                    SOON,
                    () -> assertThat(cluster.type(WORKER, "muster info").out())
                            .contains(FeatureLevel.tooOld("the daemon on node-3")));
            cluster.type(WORKER, INSTALL).ok();
            Eventually.within(
                    SOON,
                    () -> assertThat(cluster.type(1, "docker node ls --format '{{.Status}} {{.EngineVersion}}'")
                                    .lines())
                            .hasSize(3)
                            .allMatch(node -> node.startsWith("Ready") && node.endsWith(FeatureLevel.CURRENT_RELEASE)));
        });
    }

    private void upgradeManagers() {
        try (Background first = cluster.typeInBackground(1, KILL_THE_LEADER);
                Background second = cluster.typeInBackground(2, KILL_THE_LEADER);
                Background install = cluster.typeInBackground(2, INSTALL)) {
            cluster.type(1, "dpkg --install new/*.deb").ok();
            install.ends(SOON);
            Eventually.within(SOON, () -> assertThat(first.out() + second.out()).contains("killed"));
        }
    }

    @Test
    @Order(4)
    void theMoveEndsAndAMissingDiskIsNoticed() throws IOException {
        cluster.type(1, "muster swarm update --dispatcher-heartbeat 5s").ok();
        volumes.finishMove();
        volumes.awaitCopyWithGeneration();

        volumes.bootWithoutDiskAndMountIt();

        Eventually.within(SOON, () -> shop.assertStored(shop.rows()));
    }
}
