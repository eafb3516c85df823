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

/** Two hosts run without their daemons: node-2 with the task, and node-3 with the floating address that leads to it. */
@OnCluster(managers = 1, workers = 2)
@Tag("group.partial")
class MissedFenceIT {
    private static final Duration SOON = Duration.ofMinutes(3);

    private static final String STACK = """
        services:
          web:
            image: nginx:alpine
            volumes: [data:/data]
            ports: ["8080:80"]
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

    @Test
    @Order(1)
    void theAddressWorksWithoutBothDaemons() {
        type("for n in 1 3; do docker node update --availability pause node-$n; done")
                .ok();
        type("muster stack deploy -c - shop <<'END'\n" + STACK + "END").ok();
        type("docker node update --availability active node-1").ok();
        await("muster volume status --format '{{.Standby}}'", "node-1");
        type("muster address create site " + address + " --constraint node.hostname==node-3")
                .ok();
        Eventually.within(SOON, () -> request(address).ok());

        cluster.host("kill", 2);
        cluster.host("kill", 3);
        await("docker node ls --format '{{.Status}}' | grep -c Down", "2");
        request(address).ok();
    }

    @Test
    @Order(2)
    void aPromotionNamesTheNodeAndTakesItsAddress() {
        var promotion = type("muster volume promote --force shop_data");
        var warning = "node-3, which is down too, may still reach the old task";
        assertThat(promotion.ok() + promotion.err()).contains(warning);
        assertThat(request(address).exit()).isNotZero();
        assertThat(type("muster status").out()).contains(warning);
        Eventually.within(SOON, () -> request(cluster.address(1)).ok());
    }

    @Test
    @Order(3)
    void theAddressReturnsWithTheDaemon() {
        cluster.host("start", 3);
        Eventually.within(SOON, () -> request(address).ok());
        assertThat(type("muster status").out()).doesNotContain("down too");
    }
}
