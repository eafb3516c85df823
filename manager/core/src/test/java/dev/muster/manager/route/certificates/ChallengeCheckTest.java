package dev.muster.manager.route.certificates;

import static org.assertj.core.api.Assertions.assertThat;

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

    private static String problem(int port, Duration timeout) throws InterruptedException {
        return new ChallengeCheck(_ -> List.of(Pebble.LOOPBACK), port, timeout).problem("a.org", "t");
    }
}
