package dev.muster.managers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.GetClusterRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.network.NetworkFeatures;
import dev.muster.cluster.ConfigWriter;
import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.SwarmView;
import dev.muster.cluster.TestCluster;
import dev.muster.cluster.UnixHttp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Managers with the feature level of an earlier release (eeb9e9d5) are upgraded one after the other while clients write. New
 * features stay off until the last manager is upgraded.
 */
@OnCluster(managers = 3, workers = 1, daemons = "--feature-level 5", handsOn = true)
@Order(10)
@Tag("group.faults")
class UpgradeIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final List<Integer> MANAGERS = List.of(1, 2, 3);
    private static final int WORKER = 4;

    /** A feature that older managers do not know. */
    private static final String NEW =
            "docker network create --driver overlay --opt " + NetworkFeatures.VNI + "=5000 fixed";

    private final TestCluster cluster;
    private final SwarmView swarm;

    UpgradeIT(TestCluster cluster) {
        this.cluster = cluster;
        this.swarm = new SwarmView(cluster);
    }

    private void isRefusedThrough(int host) {
        assertThat(cluster.type(host, NEW).err())
                .as("through node-" + host)
                .contains("requires feature level 11: upgrade all managers first");
    }

    private int featureLevel() throws IOException {
        return new UnixHttp(Path.of(cluster.variable("MUSTER_NODE_1_SOCKET")))
                .call(ControlCalls.getCluster(), GetClusterRequest.getDefaultInstance())
                .getCluster()
                .getFeatureLevel();
    }

    /** The leader goes first, and again whoever leads then: an upgraded one leads when the last is away. */
    private int next(List<Integer> old) {
        int leader = swarm.leader(old.getFirst());
        return old.contains(leader) ? leader : old.getFirst();
    }

    @Test
    void theLevelRisesWithTheLastManagerAndNothingIsLost() throws IOException {
        MANAGERS.forEach(this::isRefusedThrough);
        int oldLevel = featureLevel();
        Files.delete(cluster.daemonOptions());
        var old = new TreeSet<>(MANAGERS);
        var acknowledged = new TreeSet<String>();
        try (var one = ConfigWriter.start(cluster, 1, "upgrade-1-");
                var another = ConfigWriter.start(cluster, 2, "upgrade-2-")) {
            while (!old.isEmpty()) {
                int host = next(List.copyOf(old));
                int other = IntStream.rangeClosed(1, MANAGERS.size())
                        .filter(manager -> manager != host)
                        .findFirst()
                        .orElseThrow();
                cluster.host("stop", host);
                isRefusedThrough(other);
                cluster.host("start", host);
                swarm.awaitReachable(SOON, host, other);
                old.remove(host);
            }
            Eventually.within(SOON, () -> assertThat(featureLevel()).isGreaterThan(oldLevel));
            cluster.type(1, NEW).ok();
            // A node of the old version could no longer become a manager.
            cluster.host("stop", WORKER);
            cluster.host("start", WORKER);
            acknowledged.addAll(one.stop(SOON));
            acknowledged.addAll(another.stop(SOON));
        }
        assertThat(acknowledged).hasSizeGreaterThan(10);
        for (int host : MANAGERS) {
            assertThat(swarm.configs(host)).as("read through node-" + host).containsAll(acknowledged);
        }
        assertThat(cluster.type(1, "docker network inspect --format '{{json .Options}}' fixed")
                        .ok())
                .as("what was refused is done")
                .contains("\"" + NetworkFeatures.VNI + "\":\"5000\"");
    }
}
