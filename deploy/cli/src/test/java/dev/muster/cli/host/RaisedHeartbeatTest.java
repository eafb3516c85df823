package dev.muster.cli.host;

import static dev.muster.cli.host.HeartbeatPlanTest.spec;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.Cluster;
import dev.muster.api.ClusterSpec;
import dev.muster.api.GetClusterResponse;
import dev.muster.api.UpdateClusterRequest;
import dev.muster.api.UpdateClusterResponse;
import dev.muster.api.call.ControlCalls;
import dev.muster.cli.FakeDaemon;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.console.Console;
import dev.muster.cli.transport.DaemonAddress;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RaisedHeartbeatTest {
    private static final String RAISED =
            "Raised the heartbeat period from 20s to 1m30s, so that nodes keep their tasks while they restart. Until"
                    + " it is restored, a lost node is detected only after 4m30s.";
    private static final String SET_BACK = "Restored the heartbeat period to 20s.";

    /** The command's clock advances by this much whenever it is read. */
    private static final Duration TICK = Duration.ofSeconds(10);

    private final AtomicLong waitedNanos = new AtomicLong();
    private final AtomicLong retriedNanos = new AtomicLong();
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();
    private final List<ClusterSpec> written = new CopyOnWriteArrayList<>();
    private volatile ClusterSpec stored = spec("20s");

    private final FakeDaemon manager = FakeDaemon.start()
            .answer(
                    ControlCalls.getCluster(),
                    _ -> GetClusterResponse.newBuilder()
                            .setCluster(Cluster.newBuilder().setSpec(stored))
                            .build())
            .answer(ControlCalls.updateCluster(), this::store);
    private final Nodes nodes = new Nodes(DaemonAddress.parse(manager.host(), Optional.empty()), retriedNanos::get);
    private final RaisedHeartbeat heartbeat = new RaisedHeartbeat(nodes, console());

    private UpdateClusterResponse store(UpdateClusterRequest request) {
        stored = request.getSpec();
        written.add(stored);
        return UpdateClusterResponse.getDefaultInstance();
    }

    private Console console() {
        var stream = new PrintStream(said, true, UTF_8);
        return new Console(
                stream,
                stream,
                InputStream.nullInputStream(),
                Console.Terminal.NONE,
                Map.of(),
                manager.directory(),
                () -> Instant.EPOCH,
                () -> waitedNanos.getAndAdd(TICK.toNanos()));
    }

    private byte[] noLeader() {
        retriedNanos.addAndGet(2 * TICK.toNanos());
        return FakeDaemon.refusal(503, "unavailable", "no leader");
    }

    private List<String> said() {
        return said.toString(UTF_8).lines().toList();
    }

    @AfterEach
    void stop() {
        heartbeat.close();
        nodes.close();
        manager.close();
    }

    @Test
    void raisesOnceForAllNodesAndWaitsThreeOldPeriods() {
        heartbeat.raise();
        long waited = waitedNanos.get();
        heartbeat.raise();
        heartbeat.restore();

        assertThat(Duration.ofNanos(waited)).isEqualTo(Duration.ofSeconds(60).plus(TICK));
        assertThat(waitedNanos).hasValue(waited);
        assertThat(written).containsExactly(spec("90s", "20s"), spec("20s"));
        assertThat(said()).containsExactly(RAISED, SET_BACK);
    }

    @Test
    void raisesAgainIfTheUserSetsAPeriodBetweenTwoNodes() {
        stored = spec("1s");
        heartbeat.raise();
        stored = spec("20s", "1s");
        heartbeat.raise();
        heartbeat.close();

        assertThat(written).containsExactly(spec("90s", "1s"), spec("90s", "20s"), spec("20s"));
        assertThat(said()).endsWith(RAISED, SET_BACK);
    }

    @Test
    void aRunWithoutRestartsSetsBackWhatAKilledRunHasLeft() {
        stored = spec("90s", "20s");

        heartbeat.restore();
        heartbeat.close();

        assertThat(written).containsExactly(spec("20s"));
        assertThat(said()).containsExactly(SET_BACK);
    }

    @Test
    void aRefusedRunKeepsWhatAKilledRunHasLeftAndWarns() {
        stored = spec("90s", "20s");

        heartbeat.close();

        assertThat(written).isEmpty();
        assertThat(said()).singleElement().asString().startsWith("WARNING: ").endsWith("--dispatcher-heartbeat 20s'");
    }

    @Test
    void aLongPeriodOfTheUserNeedsNoWriteAndNoWait() {
        stored = spec("5m");

        heartbeat.raise();
        heartbeat.restore();

        assertThat(written).isEmpty();
        assertThat(waitedNanos).hasValue(0);
        assertThat(said()).isEmpty();
    }

    @Test
    void writesWhoseAnswersAreLostCountOnce() {
        manager.raw(ControlCalls.updateCluster(), request -> {
            store(request.read(UpdateClusterRequest.parser()));
            return noLeader();
        });

        heartbeat.raise();
        heartbeat.restore();

        assertThat(written).containsExactly(spec("90s", "20s"), spec("20s"));
        assertThat(said()).containsExactly(RAISED, SET_BACK);
    }

    @Test
    void failsWithAdviceIfThePeriodCannotBeSetBack() {
        heartbeat.raise();
        manager.raw(ControlCalls.getCluster(), _ -> noLeader());

        assertThatThrownBy(heartbeat::restore)
                .isInstanceOf(CommandFailure.class)
                .hasMessage(
                        "The heartbeat period could not be restored (after 30s: no leader), so a lost node is detected"
                                + " only after 4m30s. When the managers are available, run the upgrade again, or"
                                + " 'muster swarm update --dispatcher-heartbeat 20s'.");
    }

    @Test
    void afterAnotherFailureThatIsAWarning() {
        heartbeat.raise();
        manager.refuse(ControlCalls.updateCluster(), 403, "permission_denied", "not an admin");

        heartbeat.close();

        assertThat(said().getLast()).startsWith("WARNING: The heartbeat period could not be restored (not an admin)");
    }

    @Test
    void noNodeRestartsOnceCtrlCHasSetThePeriodBack() {
        heartbeat.close();

        assertThatThrownBy(heartbeat::raise).hasMessage("interrupted");
        assertThat(written).isEmpty();
    }
}
