package dev.muster.managers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.FeatureLevel;
import dev.muster.api.GetClusterRequest;
import dev.muster.api.call.ControlCalls;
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

/** Managers lose their option {@code --feature-level} one after the other, while clients write. */
@OnCluster(managers = 3, workers = 1, daemons = "--feature-level " + FeatureLevel.PREVIOUS, handsOn = true)
@Order(10)
@Tag("group.faults")
class UpgradeIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final List<Integer> MANAGERS = List.of(1, 2, 3);

    private final TestCluster cluster;
    private final SwarmView swarm;

    UpgradeIT(TestCluster cluster) {
        this.cluster = cluster;
        this.swarm = new SwarmView(cluster);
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
        assertThat(cluster.type(1, "muster status").out()).contains("none has the option --feature-level");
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
                assertThat(featureLevel()).isEqualTo(FeatureLevel.PREVIOUS);
                cluster.host("stop", host);
                cluster.host("start", host);
                swarm.awaitReachable(SOON, host, other);
                old.remove(host);
            }
            Eventually.within(SOON, () -> assertThat(featureLevel()).isEqualTo(FeatureLevel.CURRENT));
            acknowledged.addAll(one.stop(SOON));
            acknowledged.addAll(another.stop(SOON));
        }
        assertThat(acknowledged).hasSizeGreaterThan(10);
        for (int host : MANAGERS) {
            assertThat(swarm.configs(host)).as("read through node-" + host).containsAll(acknowledged);
        }
    }
}
