package dev.muster.worker.route;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.CanaryCounts;
import dev.muster.api.CanaryEndpoint;
import dev.muster.api.Latencies;
import dev.muster.api.Route;
import dev.muster.api.RouteTraffic;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Canaries under a real HAProxy. Tasks 2 and 3 are stable. */
@Tag("kernel")
class RouteCanariesTest {
    @AutoClose
    private ProxyLab lab;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        lab = new ProxyLab(directory);
        lab.task(2, "web");
        lab.task(3, "web");
        lab.add(lab.route("a.test", "web").setSticky(true));
        lab.add(lab.route("next.test", "web").setSticky(true).setPreview(true).setWeight(0));
        lab.reload();
    }

    private void canary(int number, int run, int percent) {
        var canary = CanaryEndpoint.newBuilder().setRun(run).setServing(true).setTrafficPercent(percent);
        lab.endpoint(number, "web");
        lab.tasks.compute(
                number,
                (_, task) ->
                        task.toBuilder().setServing(false).setCanary(canary).build());
        lab.assign();
    }

    /** Makes one task the replica, and the others stand by. */
    private void switchTo(int replica) {
        lab.tasks.replaceAll((number, task) -> task.toBuilder()
                .clearCanary()
                .setServing(number == replica)
                .setStopping(number != replica)
                .build());
        lab.assign();
    }

    /** HAProxy counts a request before it closes the connection, so the next count has them all. */
    private List<RouteTraffic> traffic() throws IOException {
        try (var socket = lab.processes().connect()) {
            lab.await(() -> socket.info("CurrConns").equals("0"));
        }
        lab.skip(Duration.ofSeconds(2));
        lab.assign();
        return lab.proxy.takeTraffic();
    }

    private int ofHundred(String outcome) throws IOException {
        return Collections.frequency(lab.outcomes(100, "a.test/"), outcome);
    }

    @Test
    void aCanaryGetsItsShareAndThePreviewWithoutAReload() throws Exception {
        long pid = lab.pid();
        assertThat(lab.get("next.test/").status()).isEqualTo(503);
        lab.task(4, "web");
        canary(4, 2, 0);
        assertThat(lab.outcomes(4, "next.test/")).containsOnly("task 4");
        assertThat(traffic()).isEmpty();
        assertThat(ofHundred("task 4")).isZero();

        canary(4, 2, 5);
        assertThat(ofHundred("task 4")).isBetween(3, 8);
        canary(4, 2, 80);
        assertThat(ofHundred("task 4")).isBetween(75, 85);
        assertThat(lab.pid()).isEqualTo(pid);

        lab.reload();
        assertThat(ofHundred("task 4")).isBetween(75, 85);
        lab.proxy.stop();
        lab.proxy = lab.newProxy();
        lab.proxy.resume();
        lab.endpoint(4, "web");
        lab.assign();
        assertThat(ofHundred("task 4")).isBetween(29, 38);
        assertThat(lab.get("next.test/").status()).isEqualTo(503);
    }

    @Test
    void eachRequestsLatencyIsReportedOnceWithTheCanaryApart() throws Exception {
        lab.task(4, "web");
        canary(4, 2, 50);
        for (int round = 0; round < 2; round++) {
            var outcomes = lab.outcomes(20, "a.test/");
            lab.outcomes(3, "next.test/");
            lab.get("unknown.test/");
            var traffic = traffic().getFirst();
            double canary = Collections.frequency(outcomes, "task 4");
            assertThat(requests(traffic.getCanaryLatencies())).isPositive().isEqualTo(canary);
            assertThat(requests(traffic.getLatencies())).isEqualTo(20 - canary);
        }
    }

    private static double requests(Latencies latencies) {
        return latencies.getRequestsList().stream()
                .mapToDouble(Float::doubleValue)
                .sum();
    }

    @Test
    void aStandbyTaskKeepsItsConnectionsAndLosesItsStickyClients() throws Exception {
        var first = lab.get("a.test/");
        var cookie = "Cookie: " + first.header("set-cookie").getFirst().replaceFirst(";.*", "");
        try (var webSocket = lab.connect("127.0.0.1")) {
            ProxyLab.send(
                    webSocket,
                    "GET",
                    "a.test/",
                    "Connection: upgrade",
                    "Upgrade: websocket",
                    "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==");
            lab.task(4, "web");
            canary(4, 2, 90);
            assertThat(lab.outcomes(5, "a.test/", cookie)).containsOnly(first.outcome());

            switchTo(4);
            // Servers without connections are deleted after a count.
            lab.skip(Duration.ofSeconds(2));
            lab.assign();

            assertThat(lab.outcomes(5, "a.test/", cookie)).containsOnly("task 4");
            webSocket.getOutputStream().write('a');
            assertThat(webSocket.getInputStream().read()).isEqualTo('a');
        }
    }

    @Test
    void changesOfPurposeLoseNoRequest() throws Exception {
        long pid = lab.pid();
        lab.task(4, "web");
        var changes = CompletableFuture.runAsync(() -> {
            for (int run = 1; run <= 10; run++) {
                canary(4, run, 10 * run);
                switchTo(4);
                switchTo(2);
            }
        });
        try (var socket = lab.connect("127.0.0.1")) {
            do {
                assertThat(ProxyLab.send(socket, "POST", "a.test/").status()).isEqualTo(200);
            } while (!changes.isDone());
        }
        changes.get();

        assertThat(lab.pid()).isEqualTo(pid);
    }

    @Test
    void countsOnlyTheRequestsOfTheLatestTrial() throws Exception {
        lab.task(4, "web");
        canary(4, 2, 50);
        lab.outcomes(10, "a.test/");
        lab.tasks.remove(4);
        lab.task(5, "web");
        lab.statuses.put(5, 500);
        lab.statuses.put(3, 501);
        canary(5, 3, 20);

        var outcomes = lab.outcomes(50, "a.test/");
        lab.outcomes(5, "next.test/");

        int ofCanary = Collections.frequency(outcomes, "500");
        var traffic = traffic().getFirst();
        assertThat(ofCanary).isPositive();
        assertThat(traffic.getRequests()).isEqualTo(60);
        assertThat(traffic.getCanary().getRun()).isEqualTo(3);
        assertThat(traffic.getCanary().getCounts())
                .isEqualTo(CanaryCounts.newBuilder()
                        .setRequests(ofCanary)
                        .setErrors(ofCanary)
                        .setStableRequests(50 - ofCanary)
                        .setStableErrors(Collections.frequency(outcomes, "501"))
                        .build());
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void aRetryOnAnotherTaskIsAnErrorOfTheCanary(boolean listens) throws Exception {
        if (listens) {
            lab.task(4, "web");
            lab.statuses.put(4, 0);
        }
        canary(4, 2, 20);

        assertThat(lab.outcomes(40, "a.test/")).containsOnly("task 2", "task 3");

        var counts = traffic().getFirst().getCanary().getCounts();
        assertThat(counts.getErrors()).isEqualTo(counts.getRequests()).isBetween(8L, 12L);
        assertThat(counts.getStableRequests()).isEqualTo(40);
        assertThat(counts.getStableErrors()).isZero();
    }

    @Test
    void aRequestThatIsNotRepeatedIsAnErrorOfTheCanary() throws Exception {
        lab.task(4, "web");
        canary(4, 2, 100);

        try (var socket = lab.connect("127.0.0.1")) {
            assertThat(ProxyLab.send(socket, "POST", "a.test/drop").status()).isEqualTo(502);
        }

        assertThat(traffic().getFirst().getCanary().getCounts())
                .isEqualTo(CanaryCounts.newBuilder().setRequests(1).setErrors(1).build());
    }

    @Test
    void theProxysOwnAnswersAreNoTraffic() throws Exception {
        lab.add(lab.route("tls.test", "web").setTls(Route.Tls.AUTO));
        lab.add(lab.route("www.test", "web").setRedirect("a.test"));
        lab.add(lab.route("allow.test", "web").addAllow("10.0.0.0/8"));
        lab.add(lab.route("users.test", "web").setUsersSecret("staff"));
        lab.reload();
        lab.statuses.put(2, 302);
        lab.statuses.put(3, 403);

        for (var host : List.of("tls", "www", "allow", "users")) {
            assertThat(lab.get(host + ".test/").status()).isIn(308, 401, 403);
        }
        assertThat(lab.outcomes(2, "a.test/")).containsOnly("302", "403");

        assertThat(traffic()).extracting(RouteTraffic::getRequests).containsExactly(2L);
    }
}
