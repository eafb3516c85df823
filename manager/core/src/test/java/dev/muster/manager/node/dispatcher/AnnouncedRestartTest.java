package dev.muster.manager.node.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.AddressReport;
import dev.muster.api.AnnounceRestartRequest;
import dev.muster.api.NodeState;
import dev.muster.api.NodeStatus;
import dev.muster.api.TaskState;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tasks of a daemon that has stopped in order stay for a limited time. */
class AnnouncedRestartTest {
    private static final long GRACE_SECONDS = NodeReports.RESTART_GRACE.toSeconds();

    private final DispatcherFixture fixture = new DispatcherFixture();
    private Dispatcher leader = fixture.dispatcher;

    @BeforeEach
    void stopTheDaemon() {
        fixture.agent("node1").stream.onCancel.run();
        leader.announceRestart("node1", "192.168.0.1", AnnounceRestartRequest.getDefaultInstance());
    }

    private NodeStatus after(long seconds) {
        for (long second = 0; second < seconds; second++) {
            fixture.clockSeconds.incrementAndGet();
            fixture.pass(leader, Duration.ofSeconds(1));
        }
        return fixture.cluster.state().node("node1").orElseThrow().getStatus();
    }

    @Test
    void theNodeIsDisconnectedAtOnceAndDownWhenTheTimeIsOver() {
        assertThat(after(0).getState()).isEqualTo(NodeState.NODE_DISCONNECTED);
        assertThat(after(GRACE_SECONDS - 1).getMessage()).isEqualTo(NodeReports.RESTART_MESSAGE);
        leader.announceRestart("node1", "192.168.0.1", AnnounceRestartRequest.getDefaultInstance());
        assertThat(after(1).getState()).isEqualTo(NodeState.NODE_DOWN);
        assertThat(after(0).getMessage()).isEqualTo(NodePresence.NOT_BACK_MESSAGE);

        leader.announceRestart("node1", "192.168.0.1", AnnounceRestartRequest.getDefaultInstance());
        assertThat(after(0).getState()).isEqualTo(NodeState.NODE_DOWN);
    }

    @Test
    void aNewLeaderWaitsForTheRestOfTheTime() {
        after(20);
        leader.close();
        leader = fixture.dispatcher(fixture.cluster.log);
        leader.markUnknown();

        assertThat(after(GRACE_SECONDS - 21).getState()).isEqualTo(NodeState.NODE_DISCONNECTED);
        assertThat(after(1).getState()).isEqualTo(NodeState.NODE_DOWN);
    }

    @Test
    void aNodeThatIsBackHasTheUsualTimeAgain() {
        after(40);
        fixture.agent("node1");
        assertThat(after(14).getState()).isEqualTo(NodeState.NODE_READY);
        assertThat(after(1).getMessage()).isEqualTo(NodePresence.SILENT_MESSAGE);
    }

    @ParameterizedTest
    @CsvSource({"STANDBY, NODE_DOWN", "HOLDER, NODE_DISCONNECTED"})
    void aNodeWhoseTasksHaveMovedIsWaitedForOnlyIfItHoldsAnAddress(AddressReport.Role role, NodeState expected) {
        after(20);
        fixture.cluster.node(
                "node1",
                node -> node.getDescriptionBuilder()
                        .addFloatingAddressesBuilder()
                        .setRole(role));
        for (String task : fixture.cluster.state().tasksByNode("node1").keySet()) {
            fixture.cluster.task(task, moved -> moved.setDesiredState(TaskState.TASK_SHUTDOWN));
        }
        assertThat(after(5).getState()).isEqualTo(expected);
    }

    @Test
    void aClockThatIsSetBackDoesNotKeepTheNode() {
        fixture.clockSeconds.addAndGet(-3600);
        assertThat(after(15).getState()).isEqualTo(NodeState.NODE_DOWN);
    }
}
