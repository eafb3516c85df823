package dev.muster.manager.control.git;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;

/** One repository with the branch main, served by git's own CGI program on loopback. */
public final class GitServer implements AutoCloseable {
    /** USER:TOKEN; empty if anybody may read. */
    public volatile String login = "";

    /** The address to which the repository has moved. */
    public volatile String movedTo = "";

    public volatile Runnable beforeAnswer = () -> {};
    public final List<String> requests = new CopyOnWriteArrayList<>();

    private final Path directory;
    private final HttpServer server;

    public GitServer(Path directory) throws IOException {
        this(directory, "sha1");
    }

    GitServer(Path directory, String hash) throws IOException {
        this.directory = directory;
        git("init", "--quiet", "--initial-branch=main", "--template=", "--object-format=" + hash);
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", this::answer);
        server.start();
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/.git";
    }

    /** Commits the directory with these files in it, and returns the commit. */
    public String commit(String... namesAndTexts) throws IOException {
        for (int i = 0; i < namesAndTexts.length; i += 2) {
            var file = directory.resolve(namesAndTexts[i]);
            Files.createDirectories(file.getParent());
            Files.writeString(file, namesAndTexts[i + 1]);
        }
        git("add", "--all");
        git(
                "-c",
                "user.name=a",
                "-c",
                "user.email=a@a.test",
                "-c",
                "maintenance.auto=false",
                "commit",
                "--allow-empty",
                "--message=next");
        return git("rev-parse", "HEAD").strip();
    }

    public String git(String... arguments) throws IOException {
        return run(Map.of(), new byte[0], arguments);
    }

    private String run(Map<String, String> variables, byte[] input, String... arguments) throws IOException {
        var builder = new ProcessBuilder("timeout", "60", "git").directory(directory.toFile());
        builder.command().addAll(List.of(arguments));
        builder.environment().keySet().retainAll(Set.of("PATH"));
        builder.environment().putAll(variables);
        var process = builder.start();
        try (var stream = process.getOutputStream()) {
            stream.write(input);
        }
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        assertThat(process.onExit().join().exitValue())
                .as("git %s", List.of(arguments))
                .isZero();
        return output;
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            var authorization = header(exchange, "Authorization");
            requests.add(exchange.getRequestURI() + " " + authorization);
            beforeAnswer.run();
            if (!login.isEmpty()
                    && !authorization.equals("Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8)))) {
                exchange.getResponseHeaders().add("WWW-Authenticate", "Basic realm=\"git\"");
                exchange.sendResponseHeaders(401, -1);
            } else if (!movedTo.isEmpty()) {
                exchange.getResponseHeaders()
                        .add("Location", exchange.getRequestURI().toString().replace("/.git", movedTo));
                exchange.sendResponseHeaders(302, -1);
            } else {
                serve(exchange);
            }
        }
    }

    private void serve(HttpExchange exchange) throws IOException {
        var variables = Map.of(
                "GIT_PROJECT_ROOT", directory.toString(),
                "GIT_HTTP_EXPORT_ALL", "1",
                "GIT_PROTOCOL", header(exchange, "Git-Protocol"),
                "CONTENT_TYPE", header(exchange, "Content-Type"),
                "REQUEST_METHOD", exchange.getRequestMethod(),
                "PATH_INFO", exchange.getRequestURI().getPath(),
                "QUERY_STRING", Objects.toString(exchange.getRequestURI().getQuery(), ""));
        var answer = run(variables, exchange.getRequestBody().readAllBytes(), "http-backend")
                .split("\r\n\r\n", 2);
        answer[0]
                .lines()
                .map(line -> line.split(": ", 2))
                .forEach(line -> exchange.getResponseHeaders().add(line[0], line[1]));
        exchange.getResponseHeaders().add("Connection", "close");
        exchange.sendResponseHeaders(answer[0].contains("Status: 404") ? 404 : 200, 0);
        exchange.getResponseBody().write(answer[1].getBytes(StandardCharsets.ISO_8859_1));
    }

    private static String header(HttpExchange exchange, String name) {
        return Objects.toString(exchange.getRequestHeaders().getFirst(name), "");
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
