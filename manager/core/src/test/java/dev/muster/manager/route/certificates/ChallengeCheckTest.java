package dev.muster.manager.route.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChallengeCheckTest {
    @Test
    void namesAMissingAddress() throws InterruptedException {
        assertThat(new ChallengeCheck(_ -> List.of(), 80, Duration.ZERO).problem("a.org", "t"))
                .isEqualTo("the name has no address");
    }

    @Test
    void namesAClosedPort() throws Exception {
        try (var bound = new Socket()) {
            bound.bind(new InetSocketAddress(Pebble.LOOPBACK, 0));
            assertThat(problem(bound.getLocalPort(), Duration.ofMinutes(1)))
                    .matches("port \\d+ of 127.0.0.1 is closed");
        }
    }

    @Test
    void givesUpOnASilentServer() throws Exception {
        try (var silent = new ServerSocket(0, 1, Pebble.LOOPBACK)) {
            assertThat(problem(silent.getLocalPort(), Duration.ofMillis(100))).endsWith("does not respond");
        }
    }

    @Test
    void namesOnlyTheStatusOfAnotherServer() throws Exception {
        var server = HttpServer.create(new InetSocketAddress(Pebble.LOOPBACK, 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(
                        exchange.getRequestHeaders().getFirst("Host").equals("a.org") ? 404 : 400, -1);
            }
        });
        server.start();
        try {
            assertThat(problem(server.getAddress().getPort(), Duration.ofMinutes(1)))
                    .matches("another server responds on port \\d+ of 127.0.0.1, with status 404");
        } finally {
            server.stop(0);
        }
    }

    private static String problem(int port, Duration timeout) throws InterruptedException {
        return new ChallengeCheck(_ -> List.of(Pebble.LOOPBACK), port, timeout).problem("a.org", "t");
    }
}
