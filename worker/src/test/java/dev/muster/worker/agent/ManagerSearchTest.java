package dev.muster.worker.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import dev.muster.api.Generation;
import dev.muster.api.HeartbeatRequest;
import dev.muster.api.LeaderNotice;
import dev.muster.api.NodeRole;
import dev.muster.api.Peer;
import dev.muster.api.SessionMessage;
import dev.muster.api.SessionRequest;
import dev.muster.pki.TlsContexts;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The path that an agent takes to the leader. Each test begins with a session at the first of three managers. */
@Timeout(120)
class ManagerSearchTest {
    private final FakeManager.Cluster cluster = new FakeManager.Cluster();
    private final MultiThreadIoEventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
    private final TlsContexts tls = cluster.tls("node1", NodeRole.ROLE_WORKER);
    private final FakeManager leader = new FakeManager(cluster, 0);
    private final FakeManager second = new FakeManager(cluster, 0);
    private final FakeManager third = new FakeManager(cluster, 0);
    private final String leaderAddress = leader.address();
    private final AtomicLong nanos = new AtomicLong();
    private final ManagerChannels channels = new ManagerChannels(new ManagerLinks(tls, loops)::open, tls::identity);
    private final ManagerSearch search = new ManagerSearch(
            new ManagerDirectory(List.of()), channels, new ReconnectPauses(new Random(1)), nanos::get);
    private ManagerLink link;
    private MessageStream<SessionRequest, SessionMessage> session;

    ManagerSearchTest() throws IOException {}

    @BeforeEach
    void begin() throws InterruptedException {
        search.learn(SessionMessage.newBuilder()
                .addAllManagers(Stream.of(leader, second, third)
                        .map(one -> Peer.newBuilder().setAddress(one.address()).build())
                        .toList())
                .build());
        register();
        search.assigned(Generation.newBuilder().setTerm(5).build());
        search.standBy();
        announce(second, 5, leaderAddress);
        announce(third, 5, leaderAddress);
    }

    @AfterEach
    void close() {
        search.disconnect();
        List.of(leader, second, third).forEach(FakeManager::close);
        var _ = loops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    @Test
    void onlyALaterLeaderEndsASession() throws Exception {
        announce(second, 4, second.address());
        assertThat(link.calls().isCancelled()).isFalse();

        announce(second, 6, third.address());
        var failure = catchThrowableOfType(LinkFailure.class, session::take);

        assertThat(failure).hasMessageEndingWith("the new leader is " + third.address());
        assertThat(search.failed(failure)).isLessThan(ReconnectPauses.MAX_BEFORE_FOLLOWING);
        assertThat(register()).isEqualTo(third.address());
        announce(third, 6, third.address());
        assertThat(link.calls().isCancelled()).isFalse();
    }

    @Test
    void aFollowerThatHearsNoLeaderIsPassedOver() throws Exception {
        announce(second, 0, "");
        cut(leader);

        assertThat(register()).isEqualTo(through(third));
    }

    @Test
    void aFollowerThatOnlyNamesTheLeaderIsPassedOver() throws Exception {
        second.redirect = Optional.of(leaderAddress);
        cut(leader);
        search.failed(catchThrowableOfType(LinkFailure.class, this::register));

        assertThat(register()).isEqualTo(through(third));
    }

    @Test
    void aLostRelayIsReplacedByAnother() throws Exception {
        cut(leader);
        assertThat(register()).isEqualTo(through(second));
        cut(second);

        assertThat(register()).isEqualTo(through(third));
    }

    @Test
    void aLateHeartbeatIsRepeatedAndTheSessionStays() throws InterruptedException {
        leader.beforeHeartbeat = () -> until(() -> second.heartbeats.get() == 1 && third.heartbeats.get() == 1);

        link.heartbeat(HeartbeatRequest.getDefaultInstance(), Duration.ofMinutes(1), search::heartbeatIsLate);

        assertThat(link.calls().isCancelled()).isFalse();
    }

    @Test
    void aLastingCutIsReportedAndItsEndInterruptsNoUser() throws Exception {
        int port = leader.port();
        cut(leader);
        register();
        assertThat(neededRelayAfter(29)).isEmpty();
        assertThat(neededRelayAfter(31)).isEqualTo(second.address());

        try (var _ = new FakeManager(cluster, port)) {
            try (var _ = link.accept()) {
                neededRelayAfter(60);
                until(() -> channels.isConnected(leaderAddress));
                assertThat(neededRelayAfter(60)).isEmpty();
                assertThat(link.calls().isCancelled()).isFalse();
            }
            until(() -> neededRelayAfter(5).isEmpty() && link.calls().isCancelled());
            search.failed(catchThrowableOfType(LinkFailure.class, session::take));

            assertThat(register()).isEqualTo(leaderAddress);
        }
    }

    private String neededRelayAfter(int seconds) {
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
        search.standBy();
        return search.neededRelay();
    }

    private String register() throws InterruptedException {
        link = search.next();
        session = link.session(SessionRequest.getDefaultInstance());
        search.registered(session.take().getSessionId());
        return search.path();
    }

    private String through(FakeManager follower) {
        return leaderAddress + " through " + follower.address();
    }

    private void cut(FakeManager manager) {
        manager.close();
        until(() -> !channels.isOpen(link.address()));
        search.failed(new LinkFailure("connection timed out"));
    }

    private void announce(FakeManager manager, long term, String address) {
        manager.follower.announce(
                LeaderNotice.newBuilder().setTerm(term).setAddress(address).build());
        until(() -> channels.leaderOf(manager.address()).equals(address));
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(10))
                .until(condition);
    }
}
