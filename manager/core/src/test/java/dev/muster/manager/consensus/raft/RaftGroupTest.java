package dev.muster.manager.consensus.raft;

import static dev.muster.manager.consensus.raft.TestManagers.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.Node;
import dev.muster.api.NodeRole;
import dev.muster.api.Timestamps;
import dev.muster.manager.consensus.raft.TestManagers.Manager;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ProposalResult;
import dev.muster.pki.TlsContexts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(180)
@Tag("slow")
@Tag("group.raft")
class RaftGroupTest {
    private static final long SNAPSHOT_ENTRIES = 60;

    @TempDir
    private Path directory;

    @AutoClose
    private TestManagers managers;

    private Manager first;

    @BeforeEach
    void start() {
        managers = new TestManagers(directory, SNAPSHOT_ENTRIES);
        first = managers.startLeading("n1");
    }

    @Test
    void everyMemberHasWhatTheLeaderAcknowledgedAndTheNextLeaderGoesOn() {
        var second = managers.add("n2", first);
        var third = managers.add("n3", first);
        assertThat(first.raft().group().all())
                .extracting(member -> member.id().nodeId())
                .containsExactlyInAnyOrder("n1", "n2", "n3");
        assertThat(first.raft().propose(TestManagers.create("c1", 10))).isEqualTo(new ProposalResult.Accepted(1));
        assertThat(second.raft().read().config("c1"))
                .as("a follower's linearizable read")
                .isPresent();
        assertThat(third.raft().propose(TestManagers.create("c2", 10)))
                .isEqualTo(new ProposalResult.NotLeader(Optional.of("n1")));

        var deposed = first.terms().open().orElseThrow();
        first.raft().group().transferLeadership(TestManagers.member("n2"));
        await("n2 leads", second::leads);
        await("n1 was told", () -> !first.leads());
        assertThat(deposed.proposer().propose(TestManagers.create("late", 10)).accepted())
                .isFalse();
        assertThat(first.terms().events()).containsExactly("began 1", "ended 1");

        managers.stop(second);
        await("another leads", () -> first.leads() || third.leads());
        var leader = first.leads() ? first : third;
        assertThat(leader.raft().propose(TestManagers.create("c3", 10)).accepted())
                .isTrue();
        assertThat(leader.raft().read().configs().keySet()).containsExactly("c1", "c3");
    }

    @Test
    void aMemberThatJoinsLateCatchesUpFromASnapshot() {
        for (int i = 0; i < 2 * SNAPSHOT_ENTRIES; i++) {
            assertThat(first.raft()
                            .propose(TestManagers.create("c" + i, 100_000))
                            .accepted())
                    .isTrue();
        }
        var second = managers.add("n2", first);
        await(
                "n2 has the state",
                () -> second.states().current().version()
                        == first.states().current().version());
        assertThat(second.states().current().configs())
                .isEqualTo(first.states().current().configs());
        assertThat(managers.home("n2").toFile()).isDirectory();
        assertThat(first.raft().propose(TestManagers.create("more", 10)).accepted())
                .isTrue();
        await("n2 goes on", () -> second.states().current().config("more").isPresent());

        managers.stop(second);
        assertThat(second.failures()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"10, true", "100000, false"})
    void aNewMemberGetsAFreshSnapshotIfTheLogIsLongForTheSizeOfTheState(int configBytes, boolean fresh) {
        try (var rareSnapshots = new TestManagers(directory.resolve("seldom"), 10_000)) {
            var leader = rareSnapshots.startLeading("n1");
            for (int i = 0; i < 150; i++) {
                assertThat(leader.raft()
                                .propose(TestManagers.create("c" + i, configBytes))
                                .accepted())
                        .isTrue();
            }

            var second = rareSnapshots.add("n2", leader);

            await("n2 has the state", () -> second.states().current().configs().size() == 150);
            assertThat(second.raft().log().firstIndex() > 100)
                    .as("its log lacks the early entries")
                    .isEqualTo(fresh);
        }
    }

    @Test
    void aWorkersCertificateDoesNotSpeakRaft() throws Exception {
        assertThat(firstByte(managers.tls("n9", NodeRole.ROLE_MANAGER)))
                .as("the server's first byte to a manager")
                .isNotNegative();
        assertThatThrownBy(() -> firstByte(managers.tls("w1", NodeRole.ROLE_WORKER)))
                .isInstanceOf(SSLException.class);
    }

    @Test
    void aManagerThatWasLetGoDoesNotSpeakRaftWithTheCertificateItHas() throws Exception {
        var former = managers.tls("n8", NodeRole.ROLE_MANAGER);
        assertThat(firstByte(former)).isNotNegative();
        var demoted = new ChangeSetBuilder(TestManagers.AT, "test")
                .create(Node.newBuilder()
                        .setId("n8")
                        .setRole(NodeRole.ROLE_WORKER)
                        .setDemotedAt(Timestamps.of(Instant.now()))
                        .build());
        assertThat(first.raft().propose(demoted.build()).accepted()).isTrue();
        assertThatThrownBy(() -> firstByte(former)).isInstanceOf(SSLException.class);
    }

    @Test
    void aWorkerThatWasPromotedMeanwhileLeadsAManagerThatComesBack() {
        managers.add("n2", first);
        var away = managers.add("n3", first);
        var worker = new ChangeSetBuilder(TestManagers.AT, "test")
                .create(Node.newBuilder()
                        .setId("n4")
                        .setRole(NodeRole.ROLE_WORKER)
                        .build());
        assertThat(first.raft().propose(worker.build()).accepted()).isTrue();
        await(
                "n3 knows it as a worker",
                () -> away.states().current().node("n4").isPresent());
        managers.stop(away);

        var known = first.states().current().node("n4").orElseThrow();
        var manager = new ChangeSetBuilder(TestManagers.AT, "test")
                .update(known.toBuilder().setRole(NodeRole.ROLE_MANAGER).build());
        assertThat(first.raft().propose(manager.build()).accepted()).isTrue();
        var promoted = managers.add("n4", first);
        first.raft().group().transferLeadership(TestManagers.member("n4"));
        await("n4 leads", promoted::leads);
        assertThat(promoted.raft().propose(TestManagers.create("news", 10)).accepted())
                .isTrue();

        var back = managers.resume("n3");
        await("n3 hears of it", () -> back.states().current().config("news").isPresent());
    }

    /** The first byte that the Raft port says to a peer with this identity. */
    private int firstByte(TlsContexts tls) throws Exception {
        var context = SSLContext.getInstance("TLS");
        context.init(new KeyManager[] {tls.keyManager()}, new TrustManager[] {tls.managersOnly()}, null);
        var address = managers.address("n1").split(":", -1);
        try (var socket =
                (SSLSocket) context.getSocketFactory().createSocket(address[0], Integer.parseInt(address[1]))) {
            socket.setSoTimeout((int) Duration.ofMinutes(1).toMillis());
            var parameters = socket.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {"h2"});
            socket.setSSLParameters(parameters);
            socket.startHandshake();
            return socket.getInputStream().read();
        }
    }

    @Test
    void aDeadMemberIsNotHeardBecauseItsAddressHasAnother() {
        managers.add("n2", first);
        managers.stop(managers.add("n3", first));
        managers.takesAddressOf("n4", "n3");
        managers.startJoining("n4", first);

        // A member that is there speaks several times a second.
        await(
                "n3 is silent",
                () -> Duration.ofSeconds(3)
                                .compareTo(first.raft()
                                        .group()
                                        .silence()
                                        .getOrDefault(TestManagers.member("n3"), Duration.ZERO))
                        < 0);
    }

    @Test
    void aPortThatIsTakenEndsNothingAndIsTriedAgain() throws IOException {
        var taken = managers.port("n5");
        try (var other = new ServerSocket(taken, 1, InetAddress.getLoopbackAddress())) {
            assertThat(other.isBound()).isTrue();
            assertThatThrownBy(() -> managers.start("n5"))
                    .isInstanceOfSatisfying(
                            RaftException.class, e -> assertThat(e.temporary()).isTrue())
                    .hasMessageContaining("cannot listen on")
                    .hasMessageContaining("Address already in use");
        }
        managers.resume("n5");
    }
}
