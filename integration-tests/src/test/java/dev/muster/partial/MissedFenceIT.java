package dev.muster.partial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.Run;
import dev.muster.cluster.TestCluster;
import java.time.Duration;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two hosts run without their daemons: node-2 with the tasks, and node-3 with the floating address that leads to them. */
@OnCluster(managers = 1, workers = 2)
@Tag("group.partial")
class MissedFenceIT {
    private static final Duration SOON = Duration.ofMinutes(3);

    private static final String STACK = """
        services:
          web:
            image: nginx:alpine
            volumes: [data:/data]
            ports: ["%d:80"]
        volumes:
          data: {labels: {muster.standby: 10s}}
        """;

    private final TestCluster cluster;
    private final String address;

    MissedFenceIT(TestCluster cluster) {
        this.cluster = cluster;
        this.address = cluster.address(1).replaceFirst("[0-9]+$", "100");
    }

    private Run type(String line) {
        return cluster.type(1, line);
    }

    private void await(String command, String text) {
        Eventually.within(
                SOON, () -> assertThat(type("sleep 2; " + command).out()).contains(text));
    }

    private Run request(String host) {
        return cluster.outside("curl", "-fsS", "-m", "3", "http://" + host + ":8080/");
    }

    private void loseDaemon(int node) {
        cluster.host("kill", node);
        await("docker node inspect --format '{{.Status.State}}' node-" + node, "down");
    }

    private String promote(String volume) {
        var promotion = type("muster volume promote --force " + volume);
        return promotion.ok() + promotion.err();
    }

    @Test
    @Order(1)
    void theAddressLeadsToTasksWithoutADaemon() {
        type("for n in 1 3; do docker node update --availability pause node-$n; done")
                .ok();
        type("muster stack deploy -d -c - shop <<'END'\n" + STACK.formatted(8080) + "END")
                .ok();
        type("muster stack deploy -d -c - blog <<'END'\n" + STACK.formatted(8081) + "END")
                .ok();
        type("docker node update --availability active node-1").ok();
        await("muster volume status --format '{{.Standby}}' | grep -c node-1", "2");
        type("muster address create site " + address + " --constraint node.hostname==node-3")
                .ok();
        loseDaemon(2);
        Eventually.within(SOON, () -> request(address).ok());
    }

    @Test
    @Order(2)
    void aNodeThatIsNotDownYetGivesUpTheAddress() {
        cluster.host("stop", 3);
        request(address).ok();

        assertThat(promote("blog_data")).contains("not all nodes have confirmed");
        assertThat(request(address).exit()).isNotZero();
        assertThat(type("docker node inspect --format '{{.Status.State}}' node-3")
                        .ok())
                .doesNotContain("down");
    }

    @Test
    @Order(3)
    void aNodeThatHasAppliedTheFenceKeepsTheAddress() {
        cluster.host("start", 3);
        Eventually.within(SOON, () -> request(address).ok());
        await("muster status", "The connected nodes refuse");
        loseDaemon(3);
        request(address).ok();
    }

    @Test
    @Order(4)
    void aPromotionNamesANodeThatIsDownAndTakesItsAddress() {
        var warning = "node-3, which is down too, may still reach the old task";
        assertThat(promote("shop_data")).contains(warning);
        assertThat(request(address).exit()).isNotZero();
        assertThat(type("muster status").out()).contains(warning);
        await("muster status", "Start musterd on a candidate");
        Eventually.within(SOON, () -> request(cluster.address(1)).ok());
    }

    @Test
    @Order(5)
    void theAddressReturnsWithTheDaemon() {
        cluster.host("start", 3);
        Eventually.within(SOON, () -> request(address).ok());
        assertThat(type("muster status").out()).doesNotContain("down too");
    }
}
