package dev.muster.manager.monitoring.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.sun.net.httpserver.HttpServer;
import dev.muster.api.ClusterSpec;
import dev.muster.api.CreateSecretRequest;
import dev.muster.api.HealthProblem;
import dev.muster.api.NodeState;
import dev.muster.api.RemoveSecretRequest;
import dev.muster.api.Timestamps;
import dev.muster.api.UpdateClusterRequest;
import dev.muster.dial.Outbound;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.loop.SteppedJob;
import dev.muster.manager.monitoring.health.HealthCache;
import dev.muster.manager.monitoring.notify.NotificationQueue;
import dev.muster.manager.monitoring.notify.Webhooks;
import dev.muster.manager.node.usage.UsageView;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The setting and the calls, with a monitor on loopback. */
class HeartbeatSenderTest {
    private static final String CALL = "GET /api/push/token?status=up";

    private final ControlFixture fixture = new ControlFixture();
    private final HealthCache health = new HealthCache(() -> UsageView.NOTHING, () -> fixture.now);
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private HttpServer monitor;
    private SteppedJob sender;
    private volatile int status = 200;

    private boolean diskHangs;

    @BeforeEach
    void begin() throws IOException {
        monitor = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        monitor.createContext("/", exchange -> {
            calls.add(exchange.getRequestMethod() + " " + exchange.getRequestURI());
            exchange.sendResponseHeaders(status, -1);
        });
        monitor.start();
        var secret = CreateSecretRequest.newBuilder();
        secret.getSpecBuilder()
                .setData(ByteString.copyFromUtf8(
                        "http://127.0.0.1:" + monitor.getAddress().getPort() + "/api/push/token?status=up\r\n"))
                .getAnnotationsBuilder()
                .setName("monitor");
        fixture.control.secrets().create(secret.build());
        set(ClusterSpec.newBuilder().setNotifyHeartbeatSecret("monitor"));
        var job = new HeartbeatSender(
                fixture.log,
                health,
                new Webhooks(Outbound.DIRECT, Duration.ofMinutes(1))::ping,
                () -> diskHangs,
                () -> fixture.now);
        sender = new SteppedJob(job, fixture.log.states(), () -> fixture.now);
    }

    @AfterEach
    void end() {
        monitor.stop(0);
    }

    private void set(ClusterSpec.Builder spec) {
        long version = fixture.state().cluster().orElseThrow().getMeta().getVersion();
        fixture.control
                .clusters()
                .update(UpdateClusterRequest.newBuilder()
                        .setVersion(version)
                        .setSpec(spec)
                        .build());
    }

    private List<String> callsWithin(int seconds) {
        calls.clear();
        for (int i = 0; i < seconds; i++) {
            fixture.now = fixture.now.plusSeconds(1);
            sender.runDue();
        }
        return calls;
    }

    private List<String> warnings() {
        return health.of(fixture.state()).problems().stream()
                .filter(problem -> problem.getTopic() == HealthProblem.Topic.HEARTBEAT)
                .map(HealthProblem::getWhy)
                .toList();
    }

    @Test
    void callsThreeTimesAMinuteWithoutAWriteUntilItIsTurnedOff() {
        set(ClusterSpec.newBuilder().setTaskHistoryLimit(3));
        long version = fixture.state().version();
        assertThat(callsWithin(60)).containsExactly(CALL, CALL, CALL);
        assertThat(fixture.state().version()).isEqualTo(version);
        var removal = RemoveSecretRequest.newBuilder().setId("monitor").build();
        assertThatThrownBy(() -> fixture.control.secrets().remove(removal))
                .hasMessageEndingWith("is in use by --notify-heartbeat");
        set(ClusterSpec.newBuilder().setNotifyHeartbeatSecret(""));
        assertThat(callsWithin(60)).isEmpty();
    }

    @Test
    void stopsWhileTheLeaderCannotWrite() {
        diskHangs = true;
        assertThat(callsWithin(60)).isEmpty();
        diskHangs = false;
        assertThat(callsWithin(20)).containsExactly(CALL);
    }

    @Test
    void warnsAfterThreeFailedCalls() {
        status = 404;
        assertThat(callsWithin(40)).hasSize(2);
        assertThat(warnings()).isEmpty();
        callsWithin(20);
        assertThat(warnings()).containsExactly("The receiver responds with status 404.");
        status = 200;
        callsWithin(20);
        assertThat(warnings()).isEmpty();
    }

    @Test
    void stopsWhileNoNotificationCanReportAFailure() {
        var node = fixture.state().node(ControlFixture.WORKER).orElseThrow().toBuilder();
        node.getStatusBuilder().setState(NodeState.NODE_DOWN).setSince(Timestamps.of(fixture.now));
        fixture.change(changes -> changes.update(node.build()));
        assertThat(callsWithin(120)).hasSize(2);
        set(ClusterSpec.newBuilder().setNotifySecret("monitor"));
        assertThat(callsWithin(60)).hasSize(3);
        var cluster = fixture.state().cluster().orElseThrow().toBuilder();
        NotificationQueue.failed(cluster.getNotificationsBuilder(), "monitor", "the request timed out", fixture.now);
        fixture.change(changes -> changes.update(cluster.build()));
        assertThat(callsWithin(60)).isEmpty();
    }
}
