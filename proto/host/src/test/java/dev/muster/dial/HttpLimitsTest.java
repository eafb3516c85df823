package dev.muster.dial;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests {@link HttpDialer} against a server that each test scripts byte by byte. */
@Timeout(120)
class HttpLimitsTest {
    private static final Duration LONG = Duration.ofMinutes(10);
    private static final String SHORT_ANSWER = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok";
    private static final String UNFINISHED_ANSWER = "HTTP/1.1 200 OK\r\nContent-Length: 1000\r\n\r\nthe beginning";

    private final HttpDialer dialer = HttpDialer.plain(LONG);
    private ServerSocket server;
    private ClientRequest request;

    @BeforeEach
    void listen() throws IOException {
        server = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));
        server.setSoTimeout(60_000);
        request = ClientRequest.get(URI.create("http://me:secret@127.0.0.1:" + server.getLocalPort() + "/a%2Fb?c=%20"));
    }

    @AfterEach
    void stop() throws IOException {
        dialer.close();
        server.close();
    }

    @Test
    void sendsOnlyTheHeadersThatItNeedsAndKeepsTheConnection() throws Exception {
        var calls = start(() -> {
            dialer.fetch(request, LONG, 2);
            return dialer.fetch(request, LONG, 2).statusCode();
        });
        try (var connection = server.accept()) {
            assertThat(answer(connection, SHORT_ANSWER))
                    .containsExactlyInAnyOrder(
                            "GET /a%2Fb?c=%20 HTTP/1.1",
                            "Host: 127.0.0.1:" + server.getLocalPort(), "Connection: keep-alive", "User-Agent: muster");
            answer(connection, SHORT_ANSWER);
            assertThat(calls.get()).isEqualTo(200);
        }
    }

    @Test
    void replacesAConnectionThatTheServerHasClosed() throws Exception {
        for (int round = 0; round < 2; round++) {
            var call = start(() -> dialer.fetch(request, LONG, 2));
            try (var connection = server.accept()) {
                answer(connection, SHORT_ANSWER);
                assertThat(call.get().statusCode()).isEqualTo(200);
            }
        }
    }

    @Test
    void givesUpOnASilentServer() {
        assertThatThrownBy(() -> dialer.send(request, Duration.ofMillis(100)))
                .isInstanceOf(SocketTimeoutException.class);
    }

    @Test
    void refusesALargeBodyWithoutWaitingForItsEnd() throws Exception {
        var call = start(() -> dialer.fetch(request, LONG, 5));
        try (var connection = server.accept()) {
            answer(connection, UNFINISHED_ANSWER);
            assertThatThrownBy(call::get).hasRootCauseMessage("the response is larger than 5 bytes");
        }
    }

    @Test
    void refusesAnEndlessHeader() throws Exception {
        var call = start(() -> dialer.send(request, LONG));
        try (var connection = server.accept()) {
            answer(connection, "HTTP/1.1 200 OK\r\nLong: " + "x".repeat(33 << 10));
            assertThatThrownBy(call::get).hasCauseInstanceOf(IOException.class);
        }
    }

    @Test
    void closingABodyEndsABlockedRead() throws Exception {
        var call = start(() -> dialer.send(request, LONG));
        try (var connection = server.accept()) {
            answer(connection, UNFINISHED_ANSWER);
            var body = call.get().body();
            var reading = start(body::readAllBytes);
            body.close();
            assertThatThrownBy(reading::get).hasCauseInstanceOf(IOException.class);
        }
    }

    @Test
    void anInterruptEndsARequestOnAPlatformThread() throws Exception {
        var call = new FutureTask<>(() -> dialer.send(request, LONG));
        var thread = Thread.ofPlatform().start(call);
        try (var connection = server.accept()) {
            answer(connection, "");
            thread.interrupt();
            assertThatThrownBy(call::get).hasCauseInstanceOf(InterruptedException.class);
        }
    }

    @Test
    void aProxysRefusalIsNotTakenForTheServersResponse() throws Exception {
        try (var proxied = proxied()) {
            var call = start(() -> proxied.send(ClientRequest.get(URI.create("https://server.test/")), LONG));
            try (var connection = server.accept()) {
                assertThat(answer(connection, "HTTP/1.1 302 Found\r\nContent-Length: 0\r\n\r\n"))
                        .contains("CONNECT server.test:443 HTTP/1.1", "Proxy-Authorization: Basic bWU6YTpi");
                assertThatThrownBy(call::get).hasRootCauseMessage("the proxy refuses the connection with status 302");
            }
        }
    }

    @Test
    void aProxyGetsItsLoginWithAPlainRequest() throws Exception {
        try (var proxied = proxied()) {
            var call = start(() -> proxied.fetch(ClientRequest.get(URI.create("http://server.test/a")), LONG, 2));
            try (var connection = server.accept()) {
                assertThat(answer(connection, SHORT_ANSWER))
                        .contains("GET http://server.test/a HTTP/1.1", "Proxy-Authorization: Basic bWU6YTpi");
                assertThat(call.get().statusCode()).isEqualTo(200);
            }
        }
    }

    private HttpDialer proxied() throws IOException {
        var proxy = new HttpProxy(InetSocketAddress.createUnresolved("127.0.0.1", server.getLocalPort()), "me:a:b");
        return HttpDialer.withHostAuthorities(LONG, _ -> Optional.of(proxy));
    }

    private static <T> FutureTask<T> start(Callable<T> call) {
        var task = new FutureTask<>(call);
        Thread.ofVirtual().start(task);
        return task;
    }

    /** Returns the lines of the request. */
    private static List<String> answer(Socket connection, String response) throws IOException {
        connection.setSoTimeout(60_000);
        var lines = new BufferedReader(new InputStreamReader(connection.getInputStream(), UTF_8))
                .lines()
                .takeWhile(line -> !line.isEmpty())
                .toList();
        connection.getOutputStream().write(response.getBytes(UTF_8));
        return lines;
    }
}
