package dev.muster.managers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.SwarmView;
import dev.muster.cluster.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Hosts 4 and 5 start with the disks of a manager and a worker. */
@OnCluster(managers = 2, workers = 3, swarm = false)
@Order(176)
@Tag("group.managers")
class ClonedHostIT {
    private static final Duration SOON = Duration.ofMinutes(2);

    private final TestCluster cluster;
    private final SwarmView swarm;

    ClonedHostIT(TestCluster cluster) {
        this.cluster = cluster;
        this.swarm = new SwarmView(cluster);
    }

    @Test
    void clonesAreReportedAndBecomeNewNodesWithoutDisturbingTheOriginals() {
        cluster.type(1, "docker swarm init").ok();
        join(2, "manager");
        join(3, "worker");
        cluster.type(1, "muster service create --name web --mode global busybox httpd -f")
                .ok();
        var servers = servers();

        cluster.host("clone", 2, "4");
        cluster.host("clone", 3, "5");
        Eventually.within(
                SOON,
                () -> assertThat(status())
                        .contains("has a clone", "swarm leave --force")
                        .contains(cluster.address(2), cluster.address(3), cluster.address(4), cluster.address(5)));
        assertThat(cluster.type(4, "muster node ls").err()).contains("is a clone");
        cluster.host("stop", 3);
        cluster.host("start", 3);

        for (int clone : List.of(4, 5)) {
            assertThat(cluster.type(clone, "muster info 2>&1").out())
                    .contains("is a clone", "swarm leave --force")
                    .doesNotContain("set-address");
            assertThat(cluster.type(clone, "muster node set-address eth0").err())
                    .contains("is a clone");
            assertThat(swarm.processes(clone, "-x httpd")).isEmpty();
            cluster.type(clone, "muster swarm leave --force").ok();
            join(clone, "worker");
        }

        Eventually.within(SOON, () -> assertThat(status()).contains("No problems"));
        assertThat(swarm.nodes(1)).hasSize(5).allMatch(line -> line.contains(" Ready"));
        assertThat(swarm.managers(1)).containsExactly(1, 2);
        assertThat(servers()).isEqualTo(servers).allMatch(ofHost -> ofHost.size() == 1);
    }

    private void join(int host, String role) {
        var token = cluster.type(1, "docker swarm join-token -q " + role).ok().strip();
        cluster.type(host, "docker swarm join --token " + token + " " + cluster.address(1) + ":2377")
                .ok();
    }

    private String status() {
        return cluster.type(1, "muster status").out();
    }

    private List<Set<String>> servers() {
        return Stream.of(1, 2, 3).map(host -> swarm.processes(host, "-x httpd")).toList();
    }
}
