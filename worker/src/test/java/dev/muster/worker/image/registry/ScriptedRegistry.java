package dev.muster.worker.image.registry;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;

/** A registry on plain HTTP that misbehaves as told, to test failures that are rare with a real registry. */
public final class ScriptedRegistry implements AutoCloseable {

    /** Answers one request. */
    @FunctionalInterface
    public interface Answer {
        void to(HttpExchange exchange) throws IOException;
    }

    private final HttpServer server;
    private final Map<String, Answer> answers = new ConcurrentHashMap<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();

    public ScriptedRegistry() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", this::handle);
        server.start();
    }

    public String host() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    public ScriptedRegistry on(String path, Answer answer) {
        answers.put(path, answer);
        return this;
    }

    public Answer answer(String path) {
        return Objects.requireNonNull(answers.get(path));
    }

    /** Serves all of an OCI layout by digest, as the repository "app". */
    public ScriptedRegistry serve(Path layout) throws IOException {
        try (var files = Files.newDirectoryStream(layout.resolve("blobs/sha256"))) {
            for (Path file : files) {
                Answer answer = bytes(200, Files.readAllBytes(file));
                on("/v2/app/blobs/sha256:" + file.getFileName(), answer);
                on("/v2/app/manifests/sha256:" + file.getFileName(), answer);
            }
        }
        return this;
    }

    /** Writes a certs.d without a first attempt by TLS: this registry does not answer one, and it would time out. */
    public Path plainHttp(Path work) throws IOException {
        Path own = Files.createDirectories(work.resolve("plain-hosts").resolve(host()));
        Files.writeString(own.resolve("hosts.toml"), "server = \"http://" + host() + "\"");
        return own.getParent();
    }

    /** "METHOD path?query authorization" of each request so far. */
    public List<String> requests() {
        return requests;
    }

    private void handle(HttpExchange exchange) throws IOException {
        String authorization = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
        requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI() + " " + authorization);
        Answer answer = answers.get(exchange.getRequestURI().getPath());
        try (exchange) {
            if (answer == null) {
                exchange.sendResponseHeaders(404, -1);
            } else {
                answer.to(exchange);
            }
        }
    }

    public static Answer text(int status, String body, String... headers) {
        return bytes(status, body.getBytes(StandardCharsets.UTF_8), headers);
    }

    public static Answer bytes(int status, byte[] body, String... headers) {
        return exchange -> {
            for (int i = 0; i < headers.length; i += 2) {
                exchange.getResponseHeaders().add(headers[i], headers[i + 1]);
            }
            boolean head = exchange.getRequestMethod().equals("HEAD");
            exchange.sendResponseHeaders(status, head || body.length == 0 ? -1 : body.length);
            if (!head) {
                exchange.getResponseBody().write(body);
            }
        };
    }

    @Override
    public void close() {
        server.stop(0);
    }

    /** A client that uses no proxy and does not wait between attempts. */
    public static RegistryClient client(Path hostsDirectory) {
        return new RegistryClient(new RegistryHosts(hostsDirectory), () -> 0, _ -> {}, Map.of());
    }
}
