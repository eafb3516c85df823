package dev.muster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.OnCluster;
import dev.muster.cluster.Run;
import dev.muster.cluster.TestCluster;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Docker's clients for Python and Node.js, and Testcontainers for Java, run their scenarios on the first manager. */
@OnCluster(managers = 3, workers = 1, handsOn = true)
@Order(60)
@Tag("group.clients")
class ClientLibrariesIT {
    private final TestCluster cluster;

    ClientLibrariesIT(TestCluster cluster) {
        this.cluster = cluster;
    }

    private Run run(String... command) {
        return cluster.on(1, command);
    }

    private static String script(String name) {
        return TestCluster.repository()
                .resolve("integration-tests/src/test")
                .resolve(name)
                .toString();
    }

    @Test
    @Order(1)
    void python() {
        Run run = run("python3", "-W", "ignore::DeprecationWarning", script("python/swarm_test.py"));

        assertThat(run.exit()).as(run + "").isZero();
        assertThat(run.err()).contains("Ran 9 tests", "OK");
    }

    @Test
    @Order(2)
    void nodeJs() {
        Run run = run("node", "--test", "--test-reporter=spec", script("javascript/swarm.test.js"));

        assertThat(run.exit()).as(run + "").isZero();
        assertThat(run.out()).contains("tests 8", "pass 8");
    }

    @Test
    @Order(3)
    void testcontainers() {
        Run run = run(
                "env",
                "TESTCONTAINERS_RYUK_DISABLED=true",
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-Duser.home=" + cluster.dir(),
                "-cp",
                System.getProperty("java.class.path"),
                TestcontainersMain.class.getName());

        assertThat(run.lines()).containsExactly("by its port: copied", "by its alias: copied", "left: 0 0");
    }
}
