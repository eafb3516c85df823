package dev.muster.manager.consensus.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.NodeRole;
import dev.muster.pki.CertificateAuthority;
import dev.muster.pki.PeerIdentity;
import dev.muster.pki.TlsContexts;
import io.grpc.Attributes;
import io.grpc.Server;
import io.grpc.ServerTransportFilter;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Real connections on loopback. */
@Timeout(60)
class PeerLinksTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    private final CertificateAuthority authority = CertificateAuthority.create(new SecureRandom(), NOW);

    @AutoClose
    private final PeerLinks links = new PeerLinks(tls("m1"));

    private TlsContexts tls(String node) {
        var identity =
                authority.selfIssue(new PeerIdentity(node, NodeRole.ROLE_MANAGER, "c1"), NOW, Duration.ofDays(90));
        return new TlsContexts(identity, InstantSource.fixed(NOW));
    }

    /** Counts what comes and goes. */
    private static final class Connections extends ServerTransportFilter {
        private final Semaphore made = new Semaphore(0);
        private final Semaphore ended = new Semaphore(0);

        @Override
        public Attributes transportReady(Attributes attributes) {
            made.release();
            return attributes;
        }

        @Override
        public void transportTerminated(Attributes attributes) {
            ended.release();
        }
    }

    @Test
    void aConnectionStandsBeforeAnybodyCallsAndEndsWhenItsManagerIsNoneAnyMore() throws Exception {
        var connections = new Connections();
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .sslContext(tls("m2").server())
                .addTransportFilter(connections)
                .build()
                .start();
        try {
            links.keep(Set.of("127.0.0.1:" + server.getPort()));
            connections.made.acquire();
            assertThat(connections.ended.availablePermits()).isZero();

            links.keep(Set.of());
            connections.ended.acquire();
        } finally {
            server.shutdownNow().awaitTermination(5, TimeUnit.SECONDS);
        }
    }

    /** With gRPC's own pauses, the tenth attempt would come after more than a minute. The looks take 20 s at most. */
    @Test
    void aManagerThatIsAwayIsTriedAtEachLook() throws IOException {
        try (var away = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            away.setSoTimeout(50);
            int attempts = 0;
            for (int looks = 0; looks < 400 && attempts < 10; looks++) {
                links.keep(Set.of("127.0.0.1:" + away.getLocalPort()));
                try {
                    away.accept().close();
                    attempts++;
                } catch (SocketTimeoutException e) {
                    // The channel has not noticed yet that the last attempt failed.
                }
            }

            assertThat(attempts).isEqualTo(10);
        }
    }
}
