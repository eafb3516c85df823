package dev.muster.worker.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import dev.muster.api.ListenRequest;
import dev.muster.api.NodeRole;
import dev.muster.api.Peer;
import dev.muster.api.SessionMessage;
import dev.muster.api.SessionRequest;
import dev.muster.pki.TlsContexts;
import io.grpc.Status;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Which connections an agent keeps between sessions, on real TLS. */
@Timeout(120)
class StandbyConnectionsTest {
    private final FakeManager.Cluster cluster = new FakeManager.Cluster();
    private final MultiThreadIoEventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
    private final TlsContexts tls = cluster.tls("node1", NodeRole.ROLE_WORKER);
    private final FakeManager first = new FakeManager(cluster, 0);
    private final FakeManager second = new FakeManager(cluster, 0);
    private final ManagerChannels channels = new ManagerChannels(new ManagerLinks(tls, loops)::open, tls::identity);
    private final ManagerSearch search = new ManagerSearch(
            new ManagerDirectory(List.of(first.address())), channels, new ReconnectPauses(new Random(1)), () -> 0);

    StandbyConnectionsTest() throws IOException {}

    @AfterEach
    void close() {
        search.disconnect();
        first.close();
        second.close();
        var _ = loops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    @Test
    void aNodeReachesTheNextLeaderWithoutAHandshake() throws Exception {
        var session = register().session(SessionRequest.getDefaultInstance());
        session.take();
        standBy("127.0.0.1:1", first.address(), second.address());
        await().atMost(Duration.ofMinutes(1)).until(() -> channels.isConnected(second.address()));

        first.close();
        search.failed(catchThrowableOfType(LinkFailure.class, session::take));

        assertThat(register().address()).isEqualTo(second.address());
        assertThat(second.handshakes).hasValue(1);
    }

    @Test
    void aRedirectAndTheEndOfASessionCloseCallsButNoConnection() throws Exception {
        first.redirect = Optional.of(second.address());
        search.failed(catchThrowableOfType(LinkFailure.class, this::register));
        var link = register();
        var calls = link.listen(ListenRequest.getDefaultInstance());

        link.close();
        search.failed(catchThrowableOfType(LinkFailure.class, calls::take));

        assertThat(List.of(first.address(), second.address())).allMatch(channels::isConnected);
    }

    @Test
    void aConnectionOnWhichACallTimedOutIsKept() throws Exception {
        register();

        search.failed(LinkFailure.of(first.address(), Status.DEADLINE_EXCEEDED.asRuntimeException()));

        assertThat(register().registrationTimeout()).isEqualTo(Duration.ofSeconds(20));
        assertThat(first.handshakes).hasValue(1);
    }

    @Test
    void standbyConnectionsFollowTheCertificateAndTheManagersWhileTheSessionStays() throws Exception {
        register();
        standBy(first.address(), second.address());
        await().atMost(Duration.ofMinutes(1)).until(() -> channels.isConnected(second.address()));

        tls.replace(cluster.tls("node1", NodeRole.ROLE_WORKER).identity());
        search.standBy();
        await().atMost(Duration.ofMinutes(1)).until(() -> second.handshakes.get() == 2 && second.hangUps.get() == 1);

        standBy(first.address());
        await().atMost(Duration.ofMinutes(1)).until(() -> second.hangUps.get() == 2);
        assertThat(first.hangUps).hasValue(0);
    }

    @Test
    void standbyConnectionsAreBoundedAndABadAddressHarmsNoSession() {
        var opened = new ArrayList<String>();
        var refusing = new ManagerChannels(
                address -> {
                    opened.add(address);
                    throw new IllegalArgumentException("not HOST:PORT");
                },
                tls::identity);

        refusing.standBy(IntStream.range(0, 20).mapToObj(Integer::toString).toList(), "0", _ -> {});

        assertThat(opened).hasSize(ManagerChannels.MAX_STANDBY);
        assertThatThrownBy(() -> refusing.link("1", new RelayRequest(""))).isInstanceOf(LinkFailure.class);
    }

    private ManagerLink register() throws InterruptedException {
        var link = search.next();
        link.session(SessionRequest.getDefaultInstance()).take();
        search.registered("session");
        return link;
    }

    private void standBy(String... managers) {
        search.learn(SessionMessage.newBuilder()
                .addAllManagers(Stream.of(managers)
                        .map(address -> Peer.newBuilder().setAddress(address).build())
                        .toList())
                .build());
        search.standBy();
    }
}
