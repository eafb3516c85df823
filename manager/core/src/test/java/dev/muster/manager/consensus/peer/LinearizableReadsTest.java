package dev.muster.manager.consensus.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.Config;
import dev.muster.api.NodeRole;
import dev.muster.api.ReadsGrpc;
import dev.muster.api.TermRequest;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStateBuilder;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.Touched;
import dev.muster.manager.state.proposal.ReadFailedException;
import dev.muster.pki.CertificateAuthority;
import dev.muster.pki.PeerIdentity;
import dev.muster.pki.TlsContexts;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Managers a, b and c, of which a was elected in term 3: their logs are scripted, their questions go over loopback. */
@Timeout(60)
class LinearizableReadsTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    /** The state with all acknowledged changes. */
    private static final ClusterState NEWEST = new ClusterStateBuilder()
            .put(Config.newBuilder().setId("acknowledged").build())
            .build();

    private final TlsContexts tls = tls();
    private final PeerLinks links = new PeerLinks(tls);
    private final Map<String, Member> members = new TreeMap<>();

    private record Member(ScriptedReadLog log, ClusterStates states, LinearizableReads reads, Server server) {}

    private static TlsContexts tls() {
        var identity = CertificateAuthority.create(new SecureRandom(), NOW)
                .selfIssue(new PeerIdentity("m1", NodeRole.ROLE_MANAGER, "c1"), NOW, Duration.ofDays(90));
        return new TlsContexts(identity, InstantSource.fixed(NOW));
    }

    @BeforeEach
    void start() throws IOException {
        for (var name : new String[] {"a", "b", "c"}) {
            var log = new ScriptedReadLog(name);
            var states = new ClusterStates();
            var leader = new LeaderLink(links, () -> name.equals("a") ? Optional.empty() : address("a"));
            var reads = new LinearizableReads(log, states, leader, this::address);
            var server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .sslContext(tls.server())
                    .addService(new ReadsEndpoint(log, reads))
                    .build()
                    .start();
            members.put(name, new Member(log, states, reads, server));
        }
        member("a").log().leadingTerm = 3;
        // On a busy machine, a first handshake takes longer than a read may.
        members.keySet().forEach(name -> {
            var channel = address(name).flatMap(links::to).orElseThrow();
            assertThat(ReadsGrpc.newBlockingStub(channel)
                            .term(TermRequest.getDefaultInstance())
                            .getRaftMemberId())
                    .isEqualTo(name);
        });
    }

    @AfterEach
    void close() throws InterruptedException {
        links.close();
        for (var member : members.values()) {
            member.server().shutdownNow().awaitTermination(5, TimeUnit.SECONDS);
        }
    }

    private Member member(String name) {
        return members.get(name);
    }

    private Optional<String> address(String name) {
        return Optional.of("127.0.0.1:" + member(name).server().getPort());
    }

    /** This holds for reads of its own users, and for reads that another manager makes through it. */
    @Test
    void aLeaderWhoseOthersKnowALaterTermAnswersNoRead() {
        assertThat(member("a").reads().read()).isSameAs(ClusterState.EMPTY);
        assertThat(member("b").reads().read()).isSameAs(ClusterState.EMPTY);

        member("b").log().term = 4;
        member("c").log().term = 4;

        assertThatThrownBy(member("a").reads()::read)
                .isInstanceOf(ReadFailedException.class)
                .hasMessageContaining("no majority of managers confirms that this one is still the leader");
        assertThatThrownBy(member("b").reads()::read)
                .isInstanceOf(ReadFailedException.class)
                .hasMessageContaining("no majority of managers confirms that this one is still the leader");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void aReadWaitsUntilWhatTheLeaderSaidIsApplied(String reader) {
        var log = member(reader).log();
        log.applied = 8;
        log.meanwhile.add(() -> log.applied = 9);
        log.meanwhile.add(() -> {
            member(reader).states().publish(NEWEST, Touched.EVERYTHING);
            log.applied = 10;
        });

        assertThat(member(reader).reads().read()).isSameAs(NEWEST);
    }

    @Test
    void aReadWhoseEntriesDoNotComeFails() {
        member("b").log().applied = 9;

        assertThatThrownBy(member("b").reads()::read)
                .isInstanceOf(ReadFailedException.class)
                .hasMessageContaining("is behind the leader")
                .hasMessageContaining("entry 10 of the log");
    }

    @Test
    void theLeaderAnnouncesACommitOnlyIfTheReaderLacksIt() {
        member("b").reads().read();
        assertThat(member("a").log().announcements).hasValue(0);

        member("b").log().committed = 9;
        member("b").reads().read();
        assertThat(member("a").log().announcements).hasValue(1);
    }
}
