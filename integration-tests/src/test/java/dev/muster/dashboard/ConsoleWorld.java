package dev.muster.dashboard;

import dev.muster.cluster.Background;
import dev.muster.cluster.Eventually;
import dev.muster.cluster.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DynamicTest;

/** The world outside a cluster for an operator's browser: a certificate authority, and a server for backups. */
record ConsoleWorld(TestCluster cluster) {
    /** Only against a browser that hangs: each of its steps has time limits of its own. */
    private static final Duration ALL_STEPS = Duration.ofMinutes(25);

    /** Runs a file of steps, and returns their results. */
    List<DynamicTest> run(String file) {
        try (Background _ = cluster.outsideInBackground(
                "exec rclone serve restic --addr :8000 " + cluster.dir().resolve("outside/backups"))) {
            Eventually.within(
                    Duration.ofMinutes(2),
                    () -> cluster.outside("curl", "-so", "/dev/null", "localhost:8000")
                            .ok());
            return browse(file, world());
        }
    }

    /** The same for steps that need only the dashboard. */
    List<DynamicTest> runAlone(String file) {
        return browse(file, "");
    }

    private List<DynamicTest> browse(String file, String variables) {
        var steps = TestCluster.repository().resolve("integration-tests/src/test/javascript/" + file);
        String link = cluster.type(1, "muster dashboard").ok().strip();
        try (Background browser = cluster.outsideInBackground(
                "exec env DASHBOARD_LINK='" + link + "' " + variables + " node --test --test-reporter=tap " + steps)) {
            return new BrowserReport(browser.awaitExit(ALL_STEPS), browser.out()).tests();
        }
    }

    /** Starts the certificate authority. Returns the variables that {@code console/world.js} reads. */
    private String world() {
        List<String> acme = List.of(cluster.startAcme().strip().split(" ", -1));
        return Map.of(
                        "OUTSIDE_ADDRESS", cluster.variable("MUSTER_OUTSIDE_ADDRESS"),
                        "REGISTRY_PASSWORD_FILE", cluster.variable("MUSTER_REGISTRY_PASSWORD_FILE"),
                        "ACME_URL", acme.get(acme.indexOf("--acme-url") + 1),
                        "ACME_SERVER_ROOT_FILE", acme.get(acme.indexOf("--acme-root") + 1),
                        "ACME_ROOT_FILE", cluster.acmeRoot().toString())
                .entrySet()
                .stream()
                .map(variable -> variable.getKey() + "='" + variable.getValue() + "'")
                .collect(Collectors.joining(" "));
    }
}
