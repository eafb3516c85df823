package dev.muster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.TestCluster;
import java.time.Duration;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A daemon crashes while it connects a container to a bridge network. */
@OnCluster(managers = 3, workers = 1, handsOn = true)
@Order(145)
@Tag("group.networks")
class BridgeCrashIT {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final int WORKER = 4;
    private static final String LINKS = "docker exec half ls /sys/class/net | grep -c eth";

    private final TestCluster cluster;

    BridgeCrashIT(TestCluster cluster) {
        this.cluster = cluster;
    }

    @Test
    void aLinkThatTheDaemonDidNotRecordBeforeItsCrashIsRemoved() {
        var data = cluster.dir().resolve("node-" + WORKER);
        type("docker network create extra && docker run -d --init --name half busybox sleep 1h");
        type("cd " + data + " && cp -a containers earlier && docker network connect extra half");
        assertThat(type(LINKS)).isEqualTo("2");

        cluster.host("kill", WORKER);
        type("cd " + data + " && rm -r containers && mv earlier containers");
        cluster.host("start", WORKER);

        Eventually.within(SOON, () -> assertThat(type(LINKS)).isEqualTo("1"));
        type("docker network rm extra && docker rm -f half");
    }

    private String type(String line) {
        return cluster.type(WORKER, line).ok();
    }
}
