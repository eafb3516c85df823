package dev.muster.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Background;
import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.SwarmView;
import dev.muster.cluster.TestCluster;
import dev.muster.cluster.Transcript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * An operator outside of the cluster opens the link that a manager prints. With {@code MUSTER_SCREENSHOTS=1},
 * screenshots of all pages are saved in {@code target/dashboard}.
 */
@OnCluster(managers = 3, workers = 1)
@Order(130)
@Tag("group.dashboard")
class DashboardIT {
    /** Only against a browser that hangs: each of its tests has time limits of its own. */
    private static final Duration ALL_BROWSER_TESTS = Duration.ofMinutes(20);

    private final TestCluster cluster;

    /** Of the last step that ran the browser. The step after it reports each of its tests. */
    private BrowserReport report = new BrowserReport(1, "the browser has not run");

    DashboardIT(TestCluster cluster) {
        this.cluster = cluster;
    }

    @Test
    @Order(1)
    void anOperatorFindsWhatIsWrongAndChangesIt() {
        String link = cluster.type(1, "muster dashboard").ok().strip();
        // Side by side, because each command watches its service for some seconds.
        cluster.type(1, """
            muster service create --quiet --name caller-1 --constraint node.hostname==node-1 --init busybox sleep 1h & one=$!
            muster service create --quiet --name caller-4 --constraint node.hostname==node-4 --init busybox sleep 1h & four=$!
            muster service create --quiet --name web --replicas 2 --mount type=volume,source=notes,target=/notes busybox sh -c 'while true; do echo served; sleep 1; done' & web=$!
            muster service create --quiet --name once --mode replicated-job --mount type=volume,source=spare,target=/spare busybox sh -c 'echo left > /spare/over' & once=$!
            muster service create --quiet --name slow --replicas 3 --update-delay 30m --update-order start-first --init busybox sleep 1h &&
            wait $one && wait $four && wait $web && wait $once &&
            muster service rm once &&
            muster service create -d --name book --replicas 2 busybox sh -c 'i=0; while [ $i -lt 1500 ]; do i=$((i+1)); echo page $i; done; printf "\\033[31mlast\\033[0m page\\n"; sleep 1h' &&
            muster service create -d --name lost --constraint node.labels.disk==ssd busybox sleep 1h &&
            muster service create -d --name crash busybox sh -c 'echo PAYMENTS_URL is not set; exit 1' &&
            echo 'correct horse battery' | muster user add ann
            """).ok();
        var tests = TestCluster.repository().resolve("integration-tests");
        String screenshots = "1".equals(System.getenv("MUSTER_SCREENSHOTS"))
                ? tests.resolve("target/dashboard").toString()
                : "";
        containersDoNotReachIt();

        try (Background browser = cluster.outsideInBackground(
                "env DASHBOARD_LINK='" + link + "' SCREENSHOTS=" + screenshots + " node --test --test-reporter=tap "
                        + tests.resolve("src/test/javascript/dashboard.test.js"))) {
            report = new BrowserReport(browser.awaitExit(ALL_BROWSER_TESTS), browser.out());
        }
    }

    @TestFactory
    @Order(2)
    List<DynamicTest> browserTestsOfThePages() {
        return report.tests();
    }

    @Test
    @Order(3)
    void theOperatorsObjectsCanBeRemoved() {
        cluster.type(1, """
            muster service rm web slow book lost crash shop_cart &&
            muster user rm ann eve && muster config rm app.conf
            """).ok();
    }

    @Test
    @Order(4)
    void anOperatorWorksWithoutATerminal() {
        cluster.type(1, "echo 'correct horse battery' | muster user add --role operator olga")
                .ok();
        String link = cluster.type(1, "muster dashboard").ok().strip();
        Path tests = TestCluster.repository().resolve("integration-tests/src/test/javascript/day.test.js");
        try (Background browser = cluster.outsideInBackground("env DASHBOARD_LINK='" + link
                + "' REGISTRY_PASSWORD_FILE=" + cluster.variable("MUSTER_REGISTRY_PASSWORD_FILE")
                + " node --test --test-reporter=tap " + tests)) {
            report = new BrowserReport(browser.awaitExit(ALL_BROWSER_TESTS), browser.out());
        }
        cluster.type(1, "muster user rm olga").ok();
    }

    @TestFactory
    @Order(5)
    List<DynamicTest> browserTestsOfAWorkingDay() {
        return report.tests();
    }

    /** Not even a worker's containers, whose traffic leaves with the worker's address. */
    private void containersDoNotReachIt() {
        String ask = "for port in 2377 9377; do nc -w 2 " + cluster.address(1) + " $port </dev/null >/dev/null 2>&1"
                + " && echo $port & done; wait";
        for (int host : List.of(1, 4)) {
            String command = "muster exec caller-" + host + ".1 sh -c '" + ask + "'";
            Eventually.within(
                    Duration.ofSeconds(30),
                    () -> assertThat(cluster.type(1, command).out()).isEqualTo("2377\n"));
        }
        cluster.type(1, "muster service rm caller-1 caller-4").ok();
    }

    /** The page of host 1 is open meanwhile; the leader is another one. */
    @Test
    @Order(6)
    void thePageShowsThatManagersHaveFailed() throws IOException {
        cluster.type(1, """
            muster registry login -u muster --password-stdin myregistry.com <%s &&
            muster service create --quiet --name web --init myregistry.com/library/nginx:alpine sleep 1h
            """.formatted(cluster.variable("MUSTER_REGISTRY_PASSWORD_FILE")))
                .ok();
        int leader = new SwarmView(cluster).leader(1);
        int here = leader == 1 ? 2 : 1;
        int other = 6 - leader - here;
        String link = cluster.type(here, "muster dashboard").ok().strip();
        var tests = TestCluster.repository().resolve("integration-tests");
        Path steps = Files.createDirectories(tests.resolve("target/dashboard")).resolve("steps");
        Files.deleteIfExists(steps);
        Files.createFile(steps);
        try (Background browser = cluster.outsideInBackground("env DASHBOARD_LINK='" + link + "' STEPS=" + steps
                + " node --test --test-reporter=tap " + tests.resolve("src/test/javascript/managers.test.js"))) {
            after(steps, "kill the leader", browser);
            cluster.host("kill", leader);
            after(steps, "kill the other one", browser);
            cluster.host("kill", other);
            after(steps, "start both", browser);
            cluster.host("start", leader);
            cluster.host("start", other);
            // A manager that has just started may register before its dashboard listens.
            Eventually.within(
                    Duration.ofMinutes(2),
                    () -> assertThat(new SwarmView(cluster).nodes(here)).allMatch(line -> line.contains("Ready")));
            Files.writeString(steps, "both are ready\n", StandardOpenOption.APPEND);
            after(steps, "kill this one", browser);
            cluster.host("kill", here);
            after(steps, "start this one", browser);
            cluster.host("start", here);
            report = new BrowserReport(browser.awaitExit(Duration.ofMinutes(3)), browser.out());
        }
        // The nodes have got the login from each leader, and follow the last one.
        Eventually.within(
                Duration.ofMinutes(1),
                () -> assertThat(cluster.type(
                                        1,
                                        "docker service ls --format '{{.Replicas}}' --filter name=web; docker node ls --format '{{.Status}}'")
                                .out())
                        .isEqualTo("2/2\n" + "Ready\n".repeat(4)));
    }

    @TestFactory
    @Order(7)
    List<DynamicTest> browserTestsOfFailedManagers() {
        return report.tests();
    }

    @Test
    @Order(8)
    void aTokenReadsMetricsAndNothingElse() throws IOException {
        cluster.type(1, "muster service rm web").ok();
        cluster.type(1, "muster registry logout myregistry.com").ok();
        var swarm = new SwarmView(cluster);
        new Transcript(cluster, swarm.leader(1), "muster").play("metrics-token");
    }

    /** Waits until the browser's test asks for something. */
    private static void after(Path steps, String step, Background browser) {
        Eventually.within(Duration.ofMinutes(3), () -> {
            assertThat(Files.readAllLines(steps)).as(() -> browser.out()).contains(step);
        });
    }
}
