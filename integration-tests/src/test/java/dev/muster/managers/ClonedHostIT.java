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
    @Order(1)
    void aCloneWithTheLeadersAddressStaysSilentAndIsReported() {
        cluster.type(1, "docker swarm init").ok();
        join(2, "manager");
        join(3, "worker");
        cluster.type(1, "muster service create --name web --mode global --publish 8080:80 busybox httpd -f")
                .ok();
        var servers = servers();

        cluster.host("clone", 1, "4", "same-address");
        Eventually.within(
                SOON, () -> assertThat(swarm.info(4, "Error")).contains("is a clone", mac(1), "own IP address"));
        assertThat(contactedBy(4)).isEmpty();
        Eventually.within(SOON, () -> assertThat(status()).contains("has a clone", cluster.address(1), mac(4)));
        assertThat(cluster.type(4, "ss -Htln sport = :2378").ok()).isEmpty();
        assertThat(swarm.processes(4, "-x httpd")).isEmpty();
        cluster.host("stop", 4);
        cluster.host("start", 4);
        assertThat(cluster.type(4, "muster node ls").err()).contains("is a clone");
        cluster.type(4, "muster swarm leave --force").ok();
        assertThat(cluster.type(2, "ip -4 neigh show dev eth0").ok())
                .contains(mac(1))
                .doesNotContain(mac(4));
        assertThat(contactedBy(4)).isEmpty();

        cluster.host("poweroff", 4);
        Eventually.within(SOON, () -> assertThat(status()).contains("No problems"));
        assertThat(swarm.leader(2)).isEqualTo(1);
        assertThat(swarm.managers(1)).containsExactly(1, 2);
        assertThat(servers()).isEqualTo(servers);
    }

    @Test
    @Order(2)
    void clonesAreReportedAndBecomeNewNodesWithoutDisturbingTheOriginals() {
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

    @Test
    @Order(3)
    void aCloneWithTheAddressReplacesItsOriginalUntilThatIsBack() {
        cluster.host("poweroff", 3);
        cluster.host("clone", 3, "5", "same-address");
        Eventually.within(SOON, () -> assertThat(swarm.processes(5, "-x httpd")).hasSize(1));

        cluster.host("start", 3);
        Eventually.within(SOON, () -> assertThat(swarm.info(5, "Error")).contains("is a clone", mac(3)));
        Eventually.within(SOON, () -> assertThat(swarm.processes(5, "-x httpd")).isEmpty());
        cluster.host("poweroff", 5);
        Eventually.within(SOON, () -> assertThat(swarm.processes(3, "-x httpd")).hasSize(1));
    }

    /** The neighbours that a host has asked for in the last 15 s or more. */
    private List<String> contactedBy(int host) {
        return cluster.type(host, "ip -4 neigh show dev eth0 nud reachable nud failed nud incomplete")
                .lines();
    }

    private String mac(int host) {
        return cluster.type(host, "ip -br link show eth0 | awk '{print $3}'")
                .ok()
                .strip();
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
