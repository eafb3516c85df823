package dev.muster.manager.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Availability;
import dev.muster.api.Timestamps;
import dev.muster.api.VolumeListStatus;
import dev.muster.api.service.TaskStates;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rare ways to a second writer, or to a task that is replaced for nothing. */
class FailoverSafetyTest {
    private final FailoverCluster nodes = new FailoverCluster(1, 2);

    @Test
    void theOnlyReplicaWaitsForAnOldTaskWithAnotherNumber() {
        var first = nodes.deploy(FailoverCluster.shared("db"));
        nodes.simulation.scale("db", 2);
        nodes.run(10);
        // Scaling down takes the replica that does not run.
        nodes.simulation.crash(nodes.current(first));
        nodes.simulation.scale("db", 1);
        nodes.run(30);
        var old = nodes.cluster.task("db");
        assertThat(old.getSlot()).isEqualTo(2);

        nodes.slow.add("node1");
        nodes.lose(old.getNodeId(), true);
        nodes.simulation.scale("db", 0);
        nodes.run(2);
        nodes.simulation.scale("db", 1);
        nodes.run(90);
        assertThat(nodes.cluster.task("db").getSlot()).isOne();
        assertThat(nodes.cluster.task("db").getNodeId()).isEmpty();

        nodes.slow.clear();
        nodes.run(10);
        assertThat(nodes.cluster.task("db")).matches(TaskStates::runs);
    }

    @Test
    void nothingIsGivenUpForAStandbyNodeThatIsDrainedWhileTheLeaseEnds() {
        var old = nodes.deploy(FailoverCluster.local("db"));
        nodes.slow.add("node1");
        nodes.lose(old.getNodeId(), false);
        nodes.run(20);
        assertThat(nodes.current(old).getFence().getAutomatic()).isTrue();

        nodes.simulation.availability(old.getLease().getStandbyNode(), Availability.AVAILABILITY_DRAIN);
        nodes.slow.clear();
        nodes.run(30);

        assertThat(nodes.current(old)).matches(TaskStates::active).matches(task -> !task.hasFence());
        assertThat(nodes.plan("db").obstacle().orElseThrow()).contains("is not available for new tasks");

        nodes.simulation.availability(old.getLease().getStandbyNode(), Availability.AVAILABILITY_ACTIVE);
        nodes.run(90);
        assertThat(nodes.simulation.service("db").getFailoversList()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTaskWithAnAnonymousVolumeWaitsForItsHome(boolean besideNamedOne) {
        var old = nodes.deploy(besideNamedOne ? FailoverCluster.local("db") : FailoverCluster.shared("db"));
        var reported = old.toBuilder();
        reported.getStatusBuilder().getContainerBuilder().addAnonymousVolumes("/rows");
        nodes.simulation.replace(reported.build());
        assertThat(nodes.plan("db").obstacle().orElseThrow()).startsWith("it would lose all its files in /rows");

        nodes.lose(old.getNodeId(), false);
        nodes.run(90);

        assertThat(nodes.current(old)).matches(TaskStates::active).matches(task -> !task.hasFence());
    }

    @Test
    void nothingFailsOverToAFullDisk() {
        var old = nodes.deploy(FailoverCluster.local("db"));
        var standby = nodes.state().node(old.getLease().getStandbyNode()).orElseThrow().toBuilder()
                .setVolumeList(VolumeListStatus.newBuilder().setFull(true))
                .build();
        var group = VolumeGroup.of(nodes.state(), VolumeGroup.uses(nodes.state()), "db_data", old.getNodeId());

        assertThat(new Destinations(nodes.state()).obstacle(group, group.names(), standby))
                .contains(standby.getId() + " has a full disk");
    }

    @Test
    void theThreeMinutesOfAStoppedDaemonCountFromItsStop() {
        var old = nodes.deploy(FailoverCluster.local("db"));
        var until = nodes.simulation.now().plusSeconds(60);
        nodes.lose(old.getNodeId(), true);
        nodes.simulation.node(old.getNodeId(), node -> {
            node.getStatusBuilder().setExpectedUntil(Timestamps.of(until));
            return node;
        });

        assertThat(nodes.plan("db").beginsAt()).contains(until);
    }

    @Test
    void aFailoverThatFailsLiftsTheFenceOfALeaderWhoseClockIsBehind() {
        var old = nodes.deploy(FailoverCluster.local("db"));
        nodes.slow.add("node1");
        nodes.lose(old.getNodeId(), false);
        nodes.run(20);
        var fenced = nodes.current(old).toBuilder();
        assertThat(fenced.getFence().getAutomatic()).isTrue();
        fenced.getFenceBuilder().setSince(Timestamps.of(nodes.simulation.now().minusSeconds(60)));
        nodes.simulation.replace(fenced.build());

        // By then too much would be lost.
        nodes.run(300);
        assertThat(nodes.current(old).hasFence()).isFalse();
        nodes.slow.clear();
        nodes.run(60);
        assertThat(nodes.current(old)).matches(TaskStates::active);
        assertThat(nodes.simulation.service("db").getFailoversList()).isEmpty();
    }
}
