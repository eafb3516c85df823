package dev.muster.cli;

import static dev.muster.cli.Messages.message;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.UpdateClusterRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.NodeCalls;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class SwarmLockTest {

    private static final String KEY = "SWMKEY-1-abc";

    private static final String KEY_TEXT = """
        A manager that was restarted is locked. To unlock it, run 'muster swarm unlock' there and enter this key:

            SWMKEY-1-abc

        Keep the key in a password manager: without it, a restarted manager cannot be unlocked.

        """;

    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    private void aCluster(String spec) {
        daemon.on(
                ControlCalls.getCluster(),
                "cluster { meta { version: 3 } spec { " + spec + " } } worker_token: \"WT\"");
        daemon.on(NodeCalls.nodeInfo(), "node_id: \"n1\"");
        daemon.on(ControlCalls.getNode(), "node { id: \"n1\" }");
        daemon.on(ControlCalls.updateCluster(), "");
        daemon.on(ControlCalls.listNodes(), "nodes { id: \"n1\" }");
        daemon.on(ControlCalls.getUnlockKey(), "unlock_key: \"" + KEY + "\"");
    }

    private UpdateClusterRequest update() {
        return daemon.sent(ControlCalls.updateCluster());
    }

    @Test
    void initWithAutolockShowsTheKey() {
        aCluster("");
        daemon.on(NodeCalls.init(), "node_id: \"n1\"");
        assertThat(daemon.run("swarm init --autolock").out()).endsWith("USER@HOST'.\n\n" + KEY_TEXT);
        var request = daemon.sent(NodeCalls.init());
        assertThat(request.getAutolock()).isTrue();
        assertThat(request.getSpec().getAutolock()).isTrue();
    }

    @Test
    void aRecoveryWithAutolockShowsTheKey() {
        aCluster("");
        daemon.on(NodeCalls.init(), "node_id: \"n1\"");
        assertThat(daemon.run("swarm init --force-new-cluster --autolock").out())
                .endsWith(KEY_TEXT);
    }

    @Test
    void aForcedClusterTakesAddressPoolsOnlyOnANodeThatIsInNoSwarm() {
        aCluster("");
        daemon.on(NodeCalls.init(), "node_id: \"n1\"");
        String line = "swarm init --force-new-cluster --default-addr-pool 10.9.0.0/16";
        assertThat(daemon.run(line).status()).isZero();
        daemon.on(NodeCalls.nodeInfo(), "state: LOCAL_ACTIVE");
        assertThat(daemon.run(line).err()).contains("the cluster keeps its current settings");
    }

    @Test
    void updateChangesWhatIsSaidAndLeavesTheRest() {
        aCluster("task_history_limit: 9 snapshot_interval: 50");
        assertThat(daemon.run("swarm update --snapshot-interval 70 --max-snapshots 2 --dispatcher-heartbeat 7s"
                        + " --cert-expiry 2h"))
                .isEqualTo(new Run(0, "Swarm updated.\n", ""));
        assertThat(update()).isEqualTo(message("""
            version: 3 spec {
              task_history_limit: 9 snapshot_interval: 70 keep_old_snapshots: 2
              heartbeat_period { seconds: 7 } node_cert_expiry { seconds: 7200 }
            }
            """, UpdateClusterRequest.class));
    }

    @Test
    void updateShowsTheKeyWhenAutolockIsTurnedOnAndOnlyThen() {
        aCluster("");
        assertThat(daemon.run("swarm update --autolock").out()).isEqualTo("Swarm updated.\n\n" + KEY_TEXT);
        assertThat(update().getSpec().getAutolock()).isTrue();

        aCluster("autolock: true");
        assertThat(daemon.run("swarm update --autolock").out()).isEqualTo("Swarm updated.\n");
    }

    @Test
    void updateTurnsAutolockOff() {
        aCluster("autolock: true");
        assertThat(daemon.run("swarm update --autolock=false").out()).isEqualTo("Swarm updated.\n");
        assertThat(update().getSpec().getAutolock()).isFalse();
    }

    @Test
    void updateWithoutAFlagPrintsItsHelp() {
        Run run = daemon.run("swarm update");
        assertThat(run.status()).isZero();
        assertThat(run.out()).contains("Usage:  muster swarm update [OPTIONS]").contains("--snapshot-interval");
        assertThat(daemon.requests()).isEmpty();
    }

    @Test
    void theUnlockKeyIsShownAndRotated() {
        aCluster("autolock: true");
        assertThat(daemon.run("swarm unlock-key").out()).isEqualTo(KEY_TEXT);
        assertThat(daemon.run("swarm unlock-key -q").out()).isEqualTo(KEY + "\n");
        assertThat(daemon.run("swarm unlock-key --rotate").out())
                .isEqualTo("Successfully rotated manager unlock key. A manager that was unreachable needs the old one"
                        + " when it comes back.\n\n" + KEY_TEXT);
        assertThat(update()).isEqualTo(message("version: 3 rotate_unlock_key: true", UpdateClusterRequest.class));
        assertThat(daemon.run("swarm unlock-key --rotate -q").out()).isEqualTo(KEY + "\n");
    }

    @Test
    void withoutAutolockThereIsNoUnlockKey() {
        aCluster("");
        daemon.on(ControlCalls.getUnlockKey(), "");
        assertThat(daemon.run("swarm unlock-key")).isEqualTo(new Run(1, "", "no unlock key is set\n"));
        assertThat(daemon.run("swarm unlock-key --rotate"))
                .isEqualTo(new Run(1, "", "cannot rotate because autolock is not turned on\n"));
    }

    @Test
    void unlockReadsTheKeyAndSaysNothing() {
        daemon.on(NodeCalls.nodeInfo(), "state: LOCAL_LOCKED");
        daemon.on(NodeCalls.unlock(), "");
        assertThat(daemon.run("swarm unlock", KEY + "\nmore\n")).isEqualTo(new Run(0, "", ""));
        assertThat(daemon.sent(NodeCalls.unlock()).getKey()).isEqualTo(KEY);
    }

    @Test
    void unlockSaysWhatIsWrong() {
        daemon.on(NodeCalls.nodeInfo(), "");
        assertThat(daemon.run("swarm unlock", KEY)).isEqualTo(new Run(1, "", "this node is not part of a swarm\n"));
        daemon.on(NodeCalls.nodeInfo(), "state: LOCAL_ACTIVE");
        assertThat(daemon.run("swarm unlock", KEY)).isEqualTo(new Run(1, "", "swarm is not locked\n"));
    }

    @Test
    void rotationNamesManagersThatStillTakeTheOldKey() {
        aCluster("autolock: true");
        daemon.on(ControlCalls.listNodes(), """
            nodes { id: "n1" description { hostname: "a" } manager_status { reachability: REACHABILITY_REACHABLE } }
            nodes { id: "n2" description { hostname: "b" } manager_status { reachability: REACHABILITY_UNREACHABLE } }
            nodes { id: "n3" description { hostname: "c" } }
            """);
        assertThat(daemon.run("swarm unlock-key --rotate -q"))
                .isEqualTo(new Run(
                        0,
                        KEY + "\n",
                        "WARNING: keep the old key too. These managers do not respond, and need it when they"
                                + " come back: b (n2)\n"));
    }
}
