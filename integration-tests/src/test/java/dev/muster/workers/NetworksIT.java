package dev.muster.workers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.TaskView;
import dev.muster.cluster.TestCluster;
import dev.muster.cluster.Transcript;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Networks and published ports from the user's point of view. */
@OnCluster(managers = 3, workers = 1, handsOn = true)
@Order(115)
@Tag("group.containers")
class NetworksIT {
    private static final Duration SOON = Duration.ofSeconds(60);

    private final TestCluster cluster;

    NetworksIT(TestCluster cluster) {
        this.cluster = cluster;
    }

    private String type(String line) {
        return cluster.type(1, line).ok();
    }

    private String page(String host) {
        return cluster.outside("curl", "-sSf", "-m", "5", "http://" + host + ":8180/hostname")
                .ok();
    }

    @Test
    @Order(1)
    void anUpdateWaitsUntilTheNewTaskListens() {
        type("muster service create -d --name deaf --init -p 8181:81 busybox sleep 1h");
        type("muster service create -d --name slow --init --hostname old -p 8180:80 --update-order start-first"
                + " --update-monitor 10m busybox sh -c"
                + " 'until [ $(hostname) = old -o -e /tmp/go ]; do sleep 0.2; done; exec httpd -f -h /etc'");
        for (int host = 1; host <= 4; host++) {
            String address = cluster.address(host);
            Eventually.within(SOON, () -> assertThat(page(address)).isEqualTo("old"));
        }
        type("muster service update -d --hostname new slow");
        Eventually.within(
                SOON, () -> assertThat(TaskView.running(cluster, "slow")).hasSize(2));
        for (int i = 0; i < 12; i++) {
            assertThat(page(cluster.address(1 + i % 4))).isEqualTo("old");
        }
        var both = TaskView.running(cluster, "slow");
        assertThat(both).hasSize(2);
        both.stream()
                .filter(task -> task.hostname().equals("new"))
                .toList()
                .getFirst()
                .in("touch", "/tmp/go")
                .ok();
        Eventually.within(
                SOON,
                () -> assertThat(TaskView.running(cluster, "slow"))
                        .map(TaskView::hostname)
                        .containsExactly("new"));
        Eventually.within(SOON, () -> assertThat(page(cluster.address(2))).isEqualTo("new"));
    }

    @Test
    @Order(2)
    void aHostThatGetsAnIpv6AddressServesThePortsThere() {
        cluster.outside("ip", "address", "add", "2001:db8::1/64", "dev", "eth0", "nodad")
                .ok();
        cluster.type(3, "ip address add 2001:db8::3/64 dev eth0 nodad").ok();
        Eventually.within(SOON, () -> assertThat(page("[2001:db8::3]")).isEqualTo("new"));
    }

    @Test
    @Order(3)
    void anEncryptedNetworkWithTwoSubnets() throws IOException {
        new Transcript(cluster, 1, "muster").play("encrypted-network");
    }

    @Test
    @Order(4)
    void networksWithIpv6() throws IOException {
        new Transcript(cluster, 1, "muster").play("dual-stack");
    }

    @Test
    @Order(5)
    void aPortThatNeverOpensIsNamed() {
        Eventually.within(
                SOON,
                () -> assertThat(type("muster service ps --no-trunc deaf"))
                        .contains("Running", "nothing listens on port 81/tcp"));
    }

    @Test
    @Order(6)
    void theIngressNetworkIsReplacedAndAPortPrefersLocalTasks() throws IOException {
        new Transcript(cluster, 1, "muster").play("other-ingress");
    }
}
