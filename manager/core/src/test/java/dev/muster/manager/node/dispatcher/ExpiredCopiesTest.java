package dev.muster.manager.node.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.NodeState;
import dev.muster.api.Volume;
import dev.muster.api.VolumeReport;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node asks before it deletes a copy that was set aside a day ago. */
class ExpiredCopiesTest {
    private final DispatcherFixture fixture = new DispatcherFixture();

    private void record(String name, String home) {
        fixture.cluster.create(
                Volume.newBuilder().setId(name).setName(name).setHome(home).build());
    }

    @Test
    void onlyTheCopiesOfVolumesWithoutAWorkingHomeAreNeeded() {
        var session = fixture.agent("node1").session;
        var home = fixture.agent("node2").session;
        var _ = fixture.dispatcher.reportVolumes(
                "node2", home.id(), VolumeReport.newBuilder().setWhole(true).build());
        fixture.cluster.node("node3", node -> node.getStatusBuilder().setState(NodeState.NODE_DOWN));
        record("moved", "node2");
        record("down", "node3");
        record("removed", "node9");
        var report = VolumeReport.newBuilder().addAllExpired(List.of("moved", "down", "removed", "unknown"));

        var answer = fixture.dispatcher.reportVolumes("node1", session.id(), report.build());

        assertThat(answer.getNeededList()).containsExactly("down", "removed");
    }

    @Test
    void aCopyIsNeededUntilItsHomeHasReported() {
        var session = fixture.agent("node1").session;
        fixture.agent("node2");
        record("db", "node2");
        var report = VolumeReport.newBuilder().addExpired("db").build();

        var answer = fixture.dispatcher.reportVolumes("node1", session.id(), report);

        assertThat(answer.getNeededList()).containsExactly("db");
    }

    @Test
    void aCopyIsNeededWhileItsHomeIsAwaited() {
        var session = fixture.agent("node1").session;
        fixture.cluster.node("node3", node -> node.getStatusBuilder().setState(NodeState.NODE_DISCONNECTED));
        record("db", "node3");
        var report = VolumeReport.newBuilder().addExpired("db").build();

        assertThat(fixture.dispatcher
                        .reportVolumes("node1", session.id(), report)
                        .getNeededList())
                .containsExactly("db");
    }
}
