package dev.muster.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.TestCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** The recipe {@code app} on a single node: first from the dashboard, by the steps of {@code recipe.test.js}. */
@OnCluster(managers = 1)
@Order(132)
@Tag("group.dashboard")
class NewStackIT {
    private static final Duration BOUND = Duration.ofMinutes(5);

    private final TestCluster cluster;

    NewStackIT(TestCluster cluster) {
        this.cluster = cluster;
    }

    @TestFactory
    @Order(1)
    List<DynamicTest> anEmptyClusterGetsAnApplicationWithHttpsAndBackups() {
        return new ConsoleWorld(cluster).run("recipe.test.js");
    }

    /** Follows the manual, with the default image. The browser has turned on certificates. */
    @Test
    @Order(2)
    void theSameFileIsDeployedByTheCommand() {
        var file = TestCluster.repository().resolve("deploy/examples/app/stack.yml");
        cluster.type(1, "openssl rand -hex 16 | muster secret create db_password -")
                .ok();
        cluster.on(
                        1,
                        BOUND,
                        "sh",
                        "-c",
                        "DOMAIN=blog.routes.test muster stack deploy --detach=false -c " + file + " blog")
                .ok();

        var curl = "curl -fsS -m 20 --cacert " + cluster.acmeRoot() + " https://blog.routes.test/";
        Eventually.within(
                BOUND, () -> assertThat(cluster.outside("sh", "-c", curl).ok()).contains("nginx"));
    }
}
