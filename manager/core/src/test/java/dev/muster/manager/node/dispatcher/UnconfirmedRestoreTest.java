package dev.muster.manager.node.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Assignment;
import dev.muster.api.AssignmentsMessage;
import dev.muster.api.Availability;
import dev.muster.api.VolumeReport;
import dev.muster.manager.assembly.recovery.SoleManager;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The nodes of a backup keep what they run until a user confirms the restore. */
class UnconfirmedRestoreTest {
    private final DispatcherFixture fixture = new DispatcherFixture();

    @BeforeEach
    void restore() {
        fixture.cluster.update(SoleManager.unconfirmed(fixture.cluster.state(), Cluster3.NOW)
                .cluster()
                .orElseThrow());
    }

    @Test
    void aNodeGetsItsAssignmentsOnlyAfterTheConfirmation() {
        var agent = fixture.agent("node1");
        fixture.cluster.node("node1", node -> node.getSpecBuilder().setAvailability(Availability.AVAILABILITY_PAUSE));
        fixture.pass(Duration.ofSeconds(2));
        agent.take();

        assertThat(agent.has).isEmpty();
        assertThat(agent.last).isEmpty();
        assertThat(agent.feed.hasApplied(0)).isFalse();
        assertThat(SessionMessages.forAll(fixture.cluster.state()).getUnconfirmedRestore())
                .isTrue();

        fixture.cluster.update(fixture.cluster.state().cluster().orElseThrow().toBuilder()
                .clearUnconfirmedRestore()
                .build());
        fixture.pass(Duration.ofSeconds(2));
        agent.take();

        assertThat(agent.last.getFirst().getType()).isEqualTo(AssignmentsMessage.Type.COMPLETE);
        assertThat(agent.has.values()).anyMatch(Assignment::hasTask);
    }

    @Test
    void noOldCopyIsDeleted() {
        var session = fixture.agent("node1").session;
        var report = VolumeReport.newBuilder().addExpired("unknown").build();

        assertThat(fixture.dispatcher
                        .reportVolumes("node1", session.id(), report)
                        .getNeededList())
                .containsExactly("unknown");
    }
}
