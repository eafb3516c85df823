package dev.muster.manager.route.certificates;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import dev.muster.api.AcmeSettings;
import dev.muster.host.TestPorts;
import dev.muster.pki.CertificateAuthority;
import dev.muster.pki.NodeKeys;
import dev.muster.pki.Pem;
import dev.muster.pki.RouteCertificates;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** The authority Pebble and its name server on loopback. All names lead to a web server of the test. */
final class Pebble implements AutoCloseable {
    static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    private final Map<String, HttpHandler> handlers = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final HttpServer web = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
    private final List<Process> processes = new ArrayList<>();
    private final CertificateAuthority root = CertificateAuthority.create("test", new SecureRandom(), Instant.now());
    private final Path directory;
    private final int port = TestPorts.reserve();
    private final int dnsPort = TestPorts.reserve();
    private final int recordsPort = TestPorts.reserve();

    Pebble(Path directory) throws IOException {
        this.directory = directory;
    }

    void start() throws IOException {
        start("");
    }

    /** @param settings more of its configuration, each with a comma before it */
    void start(String settings) throws IOException {
        web.createContext(
                "/",
                exchange -> handlers.get(exchange.getRequestURI().getPath().split("/", -1)[1])
                        .handle(exchange));
        web.setExecutor(threads);
        web.start();
        var keys = NodeKeys.generate(new SecureRandom());
        Files.writeString(directory.resolve("key"), Issuers.pem(keys));
        Files.write(
                directory.resolve("chain"),
                Pem.certificates(List.of(RouteCertificates.issue(
                        root, keys.getPublic(), "localhost", Instant.now(), Duration.ofDays(1)))));
        Files.writeString(directory.resolve("config"), """
                {"pebble": {"listenAddress": "127.0.0.1:%d", "certificate": "chain", "privateKey": "key", "httpPort": %d%s}}
                """.formatted(port, webPort(), settings));
        run(
                recordsPort,
                "pebble-challtestsrv",
                "-dns01=" + nameServer(),
                "-management=127.0.0.1:" + recordsPort,
                "-defaultIPv6=",
                "-http01=",
                "-https01=",
                "-tlsalpn01=");
        run(port, "pebble", "-config=config", "-dnsserver=" + nameServer());
    }

    private void run(int listensOn, String... command) throws IOException {
        var builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(command[0]).toFile());
        builder.environment()
                .putAll(Map.of("PEBBLE_VA_NOSLEEP", "1", "PEBBLE_WFE_NONCEREJECT", "0", "PEBBLE_AUTHZREUSE", "0"));
        processes.add(builder.start());
        CertificateCluster.until(() -> {
            try (var _ = new Socket(LOOPBACK, listensOn)) {
                return true;
            } catch (IOException _) {
                return false;
            }
        });
    }

    AcmeSettings settings() {
        return AcmeSettings.newBuilder()
                .setEmail("ops@example.com")
                .setUrl(url("dir"))
                .setRootPem(new String(root.certificatePem(), UTF_8))
                .build();
    }

    String url(String path) {
        return "https://localhost:" + port + "/" + path;
    }

    String nameServer() {
        return "127.0.0.1:" + dnsPort;
    }

    int webPort() {
        return web.getAddress().getPort();
    }

    /** Serves the paths that begin with a segment, and returns its URL. */
    String serve(String segment, HttpHandler handler) {
        handlers.put(segment, handler);
        return "http://127.0.0.1:" + webPort() + "/" + segment;
    }

    static void answer(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders()
                    .set("Content-Type", status < 400 ? "application/json" : "application/problem+json");
            exchange.sendResponseHeaders(status, body.length());
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
    }

    /** @param json with host and value */
    void addTextRecord(String json) throws IOException {
        var request = URI.create("http://127.0.0.1:" + recordsPort + "/set-txt")
                .toURL()
                .openConnection();
        request.setDoOutput(true);
        request.getOutputStream().write(json.getBytes(UTF_8));
        request.getInputStream().close();
    }

    /** Counts lines of Pebble's log. */
    long logged(String text) throws IOException {
        return Files.readAllLines(directory.resolve("pebble")).stream()
                .filter(line -> line.contains(text))
                .count();
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
        web.stop(0);
        threads.shutdownNow();
    }
}
