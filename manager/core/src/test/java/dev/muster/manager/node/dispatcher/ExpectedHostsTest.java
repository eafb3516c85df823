package dev.muster.manager.node.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Timestamp;
import dev.muster.api.AnnounceRestartRequest;
import dev.muster.api.NodeState;
import dev.muster.api.NodeStatus;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The time before which no task of a host fails over. */
class ExpectedHostsTest {
    private static final Timestamp IN_THREE_MINUTES = Timestamps.of(Cluster3.NOW.plusSeconds(180));

    private final DispatcherFixture fixture = new DispatcherFixture();
    private final Cluster3 cluster = fixture.cluster;
    private final ExpectedHosts hosts = new ExpectedHosts(() -> Cluster3.NOW, fixture.nanos::get);

    private void giveATaskALease() {
        cluster.task("web1", Task.Builder::getLeaseBuilder);
    }

    private NodeStatus status(String nodeId) {
        return cluster.state().node(nodeId).orElseThrow().getStatus();
    }

    private void announce(boolean withHost) {
        fixture.agent("node1").stream.onCancel.run();
        fixture.dispatcher.announceRestart(
                "node1",
                "192.168.0.1",
                AnnounceRestartRequest.newBuilder().setWithHost(withHost).build());
    }

    @Test
    void theTimeOfARestartOutlastsTheLeaderAndTheStateDownButNotTheReturn() {
        giveATaskALease();
        announce(false);
        fixture.clockSeconds.addAndGet(130);
        try (var next = fixture.dispatcher(cluster.log)) {
            next.markUnknown();
            fixture.pass(next, Duration.ofSeconds(40));
        }
        assertThat(status("node1").getState()).isEqualTo(NodeState.NODE_DOWN);
        assertThat(status("node1").getExpectedUntil()).isEqualTo(IN_THREE_MINUTES);

        fixture.agent("node1");
        assertThat(status("node1").hasExpectedUntil()).isFalse();
    }

    @Test
    void aHostThatShutsDownIsExpectedButGoesDownAsSoonAsAnyOther() {
        giveATaskALease();
        announce(true);
        fixture.pass(Duration.ofSeconds(15));

        assertThat(status("node1").getState()).isEqualTo(NodeState.NODE_DOWN);
        assertThat(status("node1").getExpectedUntil()).isEqualTo(IN_THREE_MINUTES);
    }

    @ParameterizedTest
    @CsvSource({"5, false", "30, false", "31, true"})
    void onlyAnOutageThatIsLongerThanAnElectionGivesHomesTime(int seconds, boolean expected) {
        giveATaskALease();
        hosts.sawLeader();
        fixture.nanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
        hosts.begin(cluster.state(), cluster.log);

        assertThat(status("node1").hasExpectedUntil()).isEqualTo(expected);
    }

    @Test
    void aManagerThatHasJustStartedAlsoExpectsAHomeThatWentDownFirst() {
        giveATaskALease();
        cluster.node("node1", node -> node.getStatusBuilder().setState(NodeState.NODE_DOWN));
        hosts.begin(cluster.state(), cluster.log);

        assertThat(status("node1").getExpectedUntil()).isEqualTo(IN_THREE_MINUTES);
        assertThat(status("node2").hasExpectedUntil())
                .as("it has no task that could fail over")
                .isFalse();
    }
}
