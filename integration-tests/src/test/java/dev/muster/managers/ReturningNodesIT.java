package dev.muster.managers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.SwarmView;
import dev.muster.cluster.TestCluster;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Nodes connect to a new leader with the network tables that they got from the previous leader, and receive the changes
 * that they have missed.
 */
@OnCluster(managers = 3, workers = 1, handsOn = true)
@Order(160)
@Tag("group.managers")
class ReturningNodesIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final int HOSTS = 4;

    private final TestCluster cluster;
    private final SwarmView swarm;

    ReturningNodesIT(TestCluster cluster) {
        this.cluster = cluster;
        this.swarm = new SwarmView(cluster);
    }

    @Test
    void eachNodeReachesOldAndNewTasksAfterAChangeOfLeader() {
        int leader = swarm.leader(1);
        int other = leader % 3 + 1;
        cluster.type(
                        other,
                        "muster service create -d --name web --replicas 2 --publish 8080:80 busybox"
                                + " sh -c 'hostname >/tmp/index.html; exec httpd -f -h /tmp'")
                .ok();
        eachNodeReachesTheSame(2);

        cluster.host("stop", leader);
        cluster.type(other, "muster service scale -d web=4").ok();
        cluster.host("start", leader);

        eachNodeReachesTheSame(4);
        swarm.awaitReachable(SOON, leader, other);
    }

    private void eachNodeReachesTheSame(int tasks) {
        Eventually.within(SOON, () -> {
            var all = reachedThrough(1);
            assertThat(all).hasSize(tasks);
            for (int host = 2; host <= HOSTS; host++) {
                assertThat(reachedThrough(host)).as("through node-" + host).isEqualTo(all);
            }
        });
    }

    /** The tasks that answer on the published port of a host. */
    private Set<String> reachedThrough(int host) {
        String ask = "curl -sf -m 2 http://" + cluster.address(host) + ":8080/";
        return Set.copyOf(cluster.outside("sh", "-c", "for i in $(seq 16); do " + ask + "; done")
                .lines());
    }
}
