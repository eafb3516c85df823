package dev.muster.trust;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Background;
import dev.muster.cluster.ConfigWriter;
import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.SwarmView;
import dev.muster.cluster.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The cluster starts with a root key that only an external authority has, and with certificates that live for seconds.
 * It then rotates to its own root under load, while a node is away and a leader dies. Next, a node is removed and joins
 * again while the cluster moves to another root. Finally the cluster returns to the external root, before that node has
 * learned of the intermediate one.
 */
@OnCluster(managers = 1, workers = 3, swarm = false)
@Tag("group.faults")
class TrustIT {
    private static final Duration SOON = Duration.ofSeconds(60);

    /** A node may wait for 80% of it. The rest must be enough for a renewal on a busy machine. */
    private static final int LIFETIME_SECONDS = 40;

    private static final int PORT = 8888;

    private static final String SESSION = "2377/muster.v1.Dispatcher/Session";

    @Test
    void certificatesComeAndGoWhileTheClusterServes(TestCluster cluster) {
        var root = cluster.dir().resolve("outside-root.pem");
        try (var authority = authority(cluster, root)) {
            Eventually.within(SOON, () -> assertThat(root).exists());
            found(cluster, root);
            renewsWithoutDroppingAStream(cluster);
            assertThat(authority.out())
                    .as("managers show their certificates to the authority")
                    .contains("OU=swarm-worker")
                    .contains(" by CN=");
            lastsFromNowOn(cluster, root);
            rotatesUnderLoad(cluster);
            removedOpensNothing(cluster);
            removedSaysSoAndCanComeBack(cluster);
            rotatesTwiceInARow(cluster, root);
        }
    }

    private static Background authority(TestCluster cluster, Path root) {
        return cluster.outsideInBackground(String.join(
                " ",
                "exec",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp",
                "'" + System.getProperty("java.class.path") + "'",
                CfsslMain.class.getName(),
                cluster.variable("MUSTER_OUTSIDE_ADDRESS"),
                "" + PORT,
                "" + LIFETIME_SECONDS,
                root.toString()));
    }

    private static void join(TestCluster cluster, int host, String token) {
        cluster.type(
                        host,
                        "muster swarm join --advertise-addr " + cluster.address(host) + " --token " + token + " "
                                + cluster.address(1) + ":2377")
                .ok();
    }

    /** The authority, as {@code --external-ca} wants it. */
    private static String external(TestCluster cluster) {
        return "protocol=cfssl,url=https://" + cluster.variable("MUSTER_OUTSIDE_ADDRESS") + ":" + PORT
                + CfsslServer.PATH;
    }

    private static void found(TestCluster cluster, Path root) {
        assertThat(cluster.type(1, "muster swarm init --external-ca " + external(cluster))
                        .err())
                .contains("needs cacert=FILE");
        cluster.type(
                        1,
                        "muster swarm init --advertise-addr " + cluster.address(1) + " --external-ca "
                                + external(cluster) + ",cacert=" + root)
                .ok();
        join(cluster, 2, token(cluster, 1, "manager"));
        join(cluster, 3, token(cluster, 1, "manager"));
        assertThat(cluster.type(2, "muster swarm ca").ok().strip())
                .isEqualTo(cluster.type(1, "cat " + root).ok().strip());
        Eventually.within(
                SOON,
                () -> assertThat(cluster.type(1, "docker node ls --format '{{.Status}} {{.ManagerStatus}}'")
                                .lines())
                        .containsExactlyInAnyOrder("Ready Leader", "Ready Reachable", "Ready Reachable"));
        join(cluster, 4, token(cluster, 2, "worker"));
    }

    private static String token(TestCluster cluster, int host, String role) {
        return cluster.type(host, "muster swarm join-token -q " + role).ok().strip();
    }

    private static long renewals(TestCluster cluster, int host) {
        return Long.parseLong(cluster.type(
                        1, "grep -c 'node certificate renewed' " + cluster.dir() + "/node-" + host + "/log || true")
                .out()
                .strip());
    }

    /** A service that counts, followed by its log: each number comes once, and the same stream goes on. */
    private static void renewsWithoutDroppingAStream(TestCluster cluster) {
        cluster.type(
                        1,
                        "muster service create -d --name counter --constraint node.hostname==node-4 busybox"
                                + " sh -c 'i=0; while :; do echo n $i; i=$((i+1)); sleep 1; done'")
                .ok();
        Eventually.within(
                SOON,
                () -> assertThat(cluster.type(1, "docker service ps --format '{{.CurrentState}}' counter")
                                .out())
                        .contains("Running"));
        try (var followed = cluster.typeInBackground(2, "muster service logs --raw -f counter")) {
            Eventually.within(SOON, () -> assertThat(numbers(followed)).isNotEmpty());
            var before = numbers(followed).size();
            long first = renewals(cluster, 4);
            Eventually.within(SOON, () -> {
                for (var host = 1; host <= 4; host++) {
                    assertThat(renewals(cluster, host))
                            .as("renewals of node-" + host)
                            .isPositive();
                }
                assertThat(renewals(cluster, 4)).isGreaterThan(first);
            });
            Eventually.within(SOON, () -> assertThat(numbers(followed)).hasSizeGreaterThan(before + 3));
            assertThat(followed.running()).isTrue();
            var seen = numbers(followed);
            for (var i = 0; i < seen.size(); i++) {
                assertThat(seen.get(i)).as("each number once, in order").isEqualTo(seen.getFirst() + i);
            }
        }
    }

    /** A certificate of seconds would not outlive a stop of its node. */
    private static void lastsFromNowOn(TestCluster cluster, Path root) {
        cluster.type(1, "touch " + root + ".lasting").ok();
        Eventually.within(SOON, () -> {
            for (var host = 1; host <= 4; host++) {
                cluster.type(
                                1,
                                "openssl x509 -checkend 3600 -in " + cluster.dir() + "/node-" + host
                                        + "/certificates/swarm-node.crt")
                        .ok();
            }
        });
    }

    private static List<Integer> numbers(Background followed) {
        var whole = followed.out();
        return whole.substring(0, whole.lastIndexOf('\n') + 1)
                .lines()
                .filter(line -> line.startsWith("n "))
                .map(line -> Integer.valueOf(line.substring(2).strip()))
                .toList();
    }

    private static String rotating(TestCluster cluster, int host) {
        return new SwarmView(cluster).info(host, "Cluster.RootRotationInProgress");
    }

    private static void rotatesUnderLoad(TestCluster cluster) {
        var swarm = new SwarmView(cluster);
        var leader = swarm.leader(1);
        var other = leader == 1 ? 2 : 1;
        var oldToken = token(cluster, leader, "worker");
        cluster.type(4, "cp -r " + cluster.dir() + "/node-4/certificates " + cluster.dir() + "/old-certificates")
                .ok();
        cluster.type(
                        other,
                        "cp -r " + cluster.dir() + "/node-" + other + "/certificates " + cluster.dir() + "/old-manager")
                .ok();
        cluster.host("stop", 4);
        try (var writer = ConfigWriter.start(cluster, other, "w")) {
            assertThat(cluster.type(other, "muster swarm ca --rotate -d").ok()).isEmpty();
            Eventually.within(SOON, () -> assertThat(rotating(cluster, other)).isEqualTo("true"));
            assertThat(token(cluster, other, "worker"))
                    .as("until the end the token is the old one")
                    .isEqualTo(oldToken);
            cluster.host("kill", leader);
            Eventually.within(SOON, () -> assertThat(swarm.leader(other)).isNotEqualTo(leader));
            assertThat(rotating(cluster, other)).isEqualTo("true");
            cluster.host("start", leader);
            cluster.host("start", 4);
            Eventually.within(SOON, () -> assertThat(rotating(cluster, other)).isEqualTo("false"));
            var written = writer.acknowledged().size();
            Eventually.within(SOON, () -> assertThat(writer.acknowledged()).hasSizeGreaterThan(written + 2));
            var acknowledged = writer.stop(SOON);
            assertThat(swarm.configs(leader)).containsAll(acknowledged);
        }
        everyNodeKnowsTheNewRoot(cluster, other);
        assertThat(token(cluster, other, "worker"))
                .as("the root's digest, and the secret, are other ones")
                .doesNotStartWith(oldToken.substring(0, oldToken.lastIndexOf('-')))
                .doesNotEndWith(oldToken.substring(oldToken.lastIndexOf('-')));
        assertThat(call(cluster, "old-certificates", cluster.address(other), SESSION))
                .as("a worker's certificate of the old root")
                .startsWith("refused");
        assertThat(call(cluster, "old-manager", cluster.address(other), "2378/x"))
                .as("a manager's certificate of the old root, on the port of Raft")
                .startsWith("refused");
        assertThat(call(cluster, "node-" + other + "/certificates", cluster.address(other), "2378/x"))
                .contains("grpc-status");
    }

    private static void everyNodeKnowsTheNewRoot(TestCluster cluster, int asked) {
        var root = cluster.type(asked, "muster swarm ca").ok().strip();
        Eventually.within(SOON, () -> {
            for (var host = 1; host <= 4; host++) {
                assertThat(cluster.type(1, "cat " + cluster.dir() + "/node-" + host + "/certificates/swarm-root-ca.crt")
                                .ok()
                                .strip())
                        .isEqualTo(root);
            }
            assertThat(cluster.type(asked, "docker node ls --format '{{.Status}}'")
                            .lines())
                    .containsExactly("Ready", "Ready", "Ready", "Ready");
        });
    }

    /** A manager's answer to a client that shows the certificate in the directory; {@code refused} if TLS ends it. */
    private static String call(TestCluster cluster, String directory, String address, String call) {
        var certificates = cluster.dir() + "/" + directory;
        return cluster.type(
                        1,
                        "curl -sSk --max-time 10 --http2 -D - -o /dev/null -X POST -H 'content-type: application/grpc'"
                                + " -H 'te: trailers' --data-binary '' --cert " + certificates
                                + "/swarm-node.crt --key "
                                + certificates + "/swarm-node.key https://" + address + ":" + call
                                + " 2>/dev/null || echo refused")
                .out();
    }

    private static void removedOpensNothing(TestCluster cluster) {
        assertThat(call(cluster, "node-4/certificates", cluster.address(2), SESSION))
                .as("a member's certificate is let through to the call")
                .contains("grpc-status: 13");
        cluster.type(4, "cp -r " + cluster.dir() + "/node-4/certificates " + cluster.dir() + "/removed")
                .ok();
        cluster.type(1, "muster node rm --force node-4").ok();
        for (var host = 1; host <= 3; host++) {
            var there = cluster.address(host);
            Eventually.within(
                    SOON,
                    () -> assertThat(call(cluster, "removed", there, SESSION)).contains("grpc-status: 5"));
            assertThat(call(cluster, "removed", there, "2377/muster.v1.LogBroker/Subscriptions"))
                    .contains("grpc-status: 5");
            assertThat(call(cluster, "removed", there, "2378/x")).startsWith("refused");
        }
    }

    /** The removed node's task gets a replacement, and must not keep running beside it. */
    private static void removedSaysSoAndCanComeBack(TestCluster cluster) {
        Eventually.within(
                SOON,
                () -> assertThat(cluster.type(4, "muster info").ok())
                        .contains(" Swarm: error\n")
                        .contains(" was removed from the cluster: leave, and join again\n")
                        .contains("\n  Running: 0\n"));
        cluster.type(4, "muster swarm leave").ok();
        assertThat(cluster.type(4, "muster info").ok()).contains(" Swarm: inactive\n");
        join(cluster, 4, token(cluster, 1, "worker"));
        Eventually.within(
                SOON,
                () -> assertThat(cluster.type(4, "muster info").ok())
                        .contains(" Swarm: active\n")
                        .contains("\n  Running: 1\n"));
    }

    private static void rotatesTwiceInARow(TestCluster cluster, Path root) {
        var swarm = new SwarmView(cluster);
        var away = swarm.leader(1) == 3 ? 2 : 3;
        cluster.type(4, "muster swarm leave").ok();
        // Rotations wait for every node that the cluster has.
        cluster.type(1, "muster node rm --force node-4").ok();
        cluster.host("stop", away);
        cluster.type(1, "muster swarm ca --rotate -d").ok();
        join(cluster, 4, token(cluster, 1, "worker"));
        Eventually.within(SOON, () -> assertThat(swarm.nodes(1)).anyMatch(line -> line.startsWith("node-4 Ready")));
        assertThat(rotating(cluster, 1)).as("node-" + away + " is waited for").isEqualTo("true");
        cluster.host("stop", 4);
        cluster.host("start", away);
        Eventually.within(SOON, () -> assertThat(rotating(cluster, 1)).isEqualTo("false"));

        cluster.type(1, "muster swarm ca --rotate -d --ca-cert " + root + " --external-ca " + external(cluster))
                .ok();
        Eventually.within(SOON, () -> {
            for (var host = 1; host <= 3; host++) {
                assertThat(cluster.type(
                                        1,
                                        "openssl x509 -noout -issuer -in " + cluster.dir() + "/node-" + host
                                                + "/certificates/swarm-node.crt")
                                .ok())
                        .as("who signed the certificate of node-" + host)
                        .contains("Outside CA");
            }
        });
        cluster.host("start", 4);
        Eventually.within(SOON, () -> assertThat(rotating(cluster, 1)).isEqualTo("false"));
        everyNodeKnowsTheNewRoot(cluster, 1);
        assertThat(cluster.type(1, "muster swarm ca").ok().strip())
                .isEqualTo(cluster.type(1, "cat " + root).ok().strip());
    }
}
