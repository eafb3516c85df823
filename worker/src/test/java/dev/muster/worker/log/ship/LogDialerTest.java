package dev.muster.worker.log.ship;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import dev.muster.api.log.LogTarget;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class LogDialerTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final InetAddress REFUSING = InetAddress.ofLiteral("127.0.0.3");
    private static final LogOrigin ORIGIN =
            new LogOrigin("elm", "id", "web.1", "nginx", "sha256:aa", "nginx", Instant.EPOCH, "web", Map.of());

    @Test
    void reachesAServerAtItsSecondAddress() throws Exception {
        assertThat(receivedAt(InetAddress.ofLiteral("127.0.0.2"))).endsWith("text");
    }

    @Test
    void theSecondAddressMayBeIpv6() throws Exception {
        var address = InetAddress.ofLiteral("::1");
        assumeTrue(NetworkInterface.getByInetAddress(address) != null, "this host has no IPv6");

        assertThat(receivedAt(address)).endsWith("text");
    }

    private static String receivedAt(InetAddress second) throws Exception {
        var line = new ShippedLine(Instant.EPOCH, false, ByteString.copyFromUtf8("text"), Optional.empty());
        try (var server = new ServerSocket(0, 1, second);
                var dialer = new LogDialer(new SplittableRandom(1));
                var connection = dialer.openAny(List.of(REFUSING, second), syslog(server.getLocalPort()), ORIGIN);
                var accepted = server.accept()) {
            accepted.setSoTimeout((int) LIMIT.toMillis());
            connection.send(List.of(line));
            return new BufferedReader(new InputStreamReader(accepted.getInputStream(), UTF_8)).readLine();
        }
    }

    private static LogTarget syslog(int port) {
        return new LogTarget(
                new LogTarget.Address(LogTarget.Transport.TCP, "logs.test", port),
                new LogTarget.Syslog(3, "rfc5424"),
                new LogTarget.Tls("", "", "", false),
                new LogTarget.Timing(LIMIT, LIMIT, LIMIT, Duration.ZERO),
                false,
                1 << 20);
    }
}
