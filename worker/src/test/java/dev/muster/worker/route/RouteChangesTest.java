package dev.muster.worker.route;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Route;
import dev.muster.api.RouteTraffic;
import dev.muster.metrics.Families;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tasks, weights, certificates and routes that change under a running HAProxy. */
@Tag("kernel")
class RouteChangesTest {
    @AutoClose
    private ProxyLab lab;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        lab = new ProxyLab(directory);
        lab.task(2, "web");
        lab.add(lab.route("a.test", "web"));
    }

    @Test
    void followsTasksAndSilentHostsWithoutAReload() throws Exception {
        lab.reload();
        long pid = lab.pid();
        lab.task(3, "web");
        lab.tasks.remove(2);
        lab.assign();
        assertThat(lab.outcomes(4, "a.test/")).containsOnly("task 3");
        try (var socket = lab.processes().connect()) {
            lab.skip(Duration.ofSeconds(2));
            lab.await(() -> !socket.ask("show servers state").contains("127.0.0.2"));
        }
        try (var socket = lab.connect("127.0.0.1")) {
            // A task that came through the socket keeps its connections too.
            lab.await(() -> ProxyLab.send(socket, "GET", "a.test/")
                    .header("peer")
                    .equals(ProxyLab.send(socket, "GET", "a.test/").header("peer")));
        }
        lab.endpoint(2, "web");
        lab.assign();
        lab.silent = Set.of("127.0.1.3");
        awaitOnly("a.test/", "task 2");
        lab.silent = Set.of("127.0.1.2", "127.0.1.3");
        awaitOnly("a.test/", "task 2", "task 3");
        assertThat(lab.pid()).isEqualTo(pid);
    }

    @Test
    void onlyHaproxy2IsReloadedForANewHttp2Task() throws Exception {
        lab.add(lab.route("g.test", "grpc").setH2C(true));
        lab.reload();
        long pid = lab.pid();
        boolean old;
        try (var socket = lab.processes().connect()) {
            old = socket.info("Version").startsWith("2.");
        }
        lab.skip(Duration.ofMinutes(1));
        lab.endpoint(3, "grpc");
        lab.assign();
        // The second acknowledgement comes after the whole pass of the first.
        lab.assign();
        assertThat(lab.pid() != pid).isEqualTo(old);
    }

    private void addGuarded(String host) {
        lab.add(lab.route(host, "web"));
        lab.add(lab.route(host + "/admin", "web").addAllow("10.0.0.0/8"));
    }

    @Test
    void takesAnotherHostOfAServiceWithoutAReload() throws Exception {
        addGuarded("b.test");
        lab.reload();
        long pid = lab.pid();
        assertThat(lab.get("c.test/").status()).isEqualTo(404);

        addGuarded("c.test");
        var certificate = lab.certify("c.test");
        lab.assign();

        lab.await(() -> lab.certificate("c.test").equals(certificate));
        assertThat(lab.get("c.test/x").outcome()).isEqualTo("task 2");
        assertThat(lab.get("c.test/.well-known/acme-challenge/t").outcome()).isEqualTo("task 2");
        assertThat(lab.get("c.test/admin/x").status()).isEqualTo(403);
        assertThat(lab.get("c.test//admin").status()).isEqualTo(400);
        assertThat(lab.pid()).isEqualTo(pid);

        lab.hosts.remove("c.test");
        lab.assign();
        awaitOnly("c.test/", "404");
    }

    @Test
    void aNewDaemonDropsAHostThatWasAddedButNotRecorded() throws Exception {
        lab.reload();
        var files = new ProxyFiles(lab.directory);
        var recorded = files.saved().orElseThrow();
        lab.add(lab.route("b.test", "web"));
        lab.assign();
        awaitOnly("b.test/", "task 2");
        lab.proxy.stop();
        files.save(recorded);

        lab.proxy = lab.newProxy();
        lab.proxy.assign(lab.proxy.resume(), lab::tables, () -> {});

        awaitOnly("b.test/", "404");
    }

    private void awaitOnly(String address, String... outcomes) {
        lab.await(() -> Set.copyOf(lab.outcomes(30, address)).equals(Set.of(outcomes)));
    }

    private void share(int web, int next) {
        lab.hosts.remove("w.test");
        lab.add(lab.route("w.test", "web").setWeight(web).setSticky(true));
        lab.add(lab.route("w.test", "next").setWeight(next).setSticky(true));
        lab.add(lab.route("w.test", "none").setWeight(100).setSticky(true));
    }

    @Test
    void sharesByServiceAndKeepsStickyClients() throws Exception {
        share(80, 20);
        lab.reload();
        long pid = lab.pid();
        for (int task = 3; task < 7; task++) {
            lab.task(task, "next");
        }
        lab.assign();
        var outcomes = lab.outcomes(400, "w.test/");
        assertThat(outcomes).allMatch(outcome -> outcome.startsWith("task"));
        // Seven standard deviations.
        assertThat(Collections.frequency(outcomes, "task 2")).isBetween(264, 376);

        share(0, 1);
        lab.assign();
        awaitOnly("w.test/", "task 3", "task 4", "task 5", "task 6");
        assertThat(lab.pid()).isEqualTo(pid);
        var first = lab.get("w.test/");
        var cookies = first.header("set-cookie").stream()
                .map(line -> line.replaceFirst(";.*", ""))
                .collect(Collectors.joining("; ", "Cookie: ", ""));
        share(99, 1);
        lab.reload();
        assertThat(lab.outcomes(10, "w.test/", cookies)).containsOnly(first.outcome());
        lab.tasks.keySet().retainAll(Set.of(2));
        lab.assign();
        assertThat(lab.outcomes(4, "w.test/", cookies)).containsOnly("task 2");
    }

    @Test
    void takesCertificatesWithoutAReloadAndLeavesOutAWrongKey() throws Exception {
        lab.add(lab.route("b.test", "web").setTls(Route.Tls.AUTO));
        lab.reload();
        long pid = lab.pid();
        var earlier = "";
        for (int i = 0; i < 2; i++) {
            earlier = lab.hosts.get("b.test").getKeyPem();
            var certificate = lab.certify("b.test");
            lab.hosts.compute(
                    "b.test",
                    (_, host) -> host.toBuilder()
                            .setChainPem("A comment\n\n" + host.getChainPem() + "\n\n")
                            .build());
            lab.assign();
            lab.await(() -> lab.certificate("b.test").equals(certificate));
        }
        assertThat(lab.pid()).isEqualTo(pid);

        lab.hosts.put(
                "b.test", lab.hosts.get("b.test").toBuilder().setKeyPem(earlier).build());
        lab.assign();
        lab.await(() -> lab.status().containsHostProblems("b.test"));
        lab.reload();
        assertThat(lab.status().getHostProblemsOrThrow("b.test")).contains("HAProxy rejects", "private key");
        assertThat(lab.get("a.test/").outcome()).isEqualTo("task 2");
        var corrected = lab.certify("b.test");
        lab.reload();
        assertThat(lab.certificate("b.test")).isEqualTo(corrected);
    }

    @Test
    void connectionsOutliveAReloadAndFollowTheTasks() throws Exception {
        lab.add(lab.route("b.test", "web").setTls(Route.Tls.AUTO));
        lab.certify("b.test");
        lab.reload();
        try (var webSocket = lab.connect("127.0.0.1");
                var idle = lab.connect("127.0.0.9");
                var idleTls = lab.connectTls("b.test")) {
            var answer = ProxyLab.send(
                    webSocket,
                    "GET",
                    "a.test/",
                    "Connection: upgrade",
                    "Upgrade: websocket",
                    "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==");
            assertThat(answer.status()).isEqualTo(101);
            ProxyLab.send(idle, "GET", "a.test/");
            ProxyLab.send(idleTls, "GET", "b.test/");
            lab.reload();
            lab.task(3, "web");
            lab.tasks.remove(2);
            lab.assign();

            var late = ProxyLab.send(idle, "POST", "a.test/");
            assertThat(late.outcome()).isEqualTo("task 3");
            assertThat(late.body()).containsOnlyOnce("x-forwarded-for: 127.0.0.9");
            assertThat(ProxyLab.send(idleTls, "GET", "b.test/").body()).contains("x-forwarded-proto: https");
            byte[] frame = {(byte) 0x81, (byte) 0x81, 0, 0, 0, 0, 'a'};
            webSocket.getOutputStream().write(frame);
            assertThat(webSocket.getInputStream().readNBytes(frame.length)).isEqualTo(frame);
        }
        lab.await(() -> lab.processes().pidFile().all().size() == 1);
    }

    @Test
    void reloadsLoseNoRequestAndNoCount() throws Exception {
        lab.reload();
        var reloads = CompletableFuture.runAsync(() -> IntStream.range(0, 4).forEach(_ -> lab.reload()));
        long sent = 0;
        do {
            assertThat(lab.get("a.test/").status()).isEqualTo(200);
            sent++;
        } while (!reloads.isDone());
        reloads.get();
        lab.tasks.clear();
        lab.assign();
        assertThat(lab.get("a.test/").status()).isEqualTo(503);

        var traffic = new ArrayList<RouteTraffic>();
        lab.await(() -> lab.processes().pidFile().all().size() == 1
                && traffic.addAll(lab.proxy.takeTraffic())
                && traffic.getLast().getErrors() == 1);
        assertThat(traffic.stream().mapToLong(RouteTraffic::getRequests).sum()).isEqualTo(sent + 1);
        var families = new Families();
        var text = new ByteArrayOutputStream();
        lab.proxy.addMetrics(families);
        families.write(text);
        assertThat(text.toString(UTF_8))
                .contains(
                        "muster_route_proxy_up 1",
                        "muster_route_latency_seconds{",
                        "muster_route_requests_total{code=\"2xx\",service=\"web\",stack=\"\"} " + sent + ".0");
    }
}
