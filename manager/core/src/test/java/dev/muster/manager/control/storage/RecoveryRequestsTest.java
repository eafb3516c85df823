package dev.muster.manager.control.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.Volume;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ClusterStateBuilder;
import dev.muster.manager.storage.FilledVolumes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecoveryRequestsTest {
    /** After the restore of a cluster, its nodes are called down one after the other. */
    @ParameterizedTest
    @CsvSource({
        "NODE_UNKNOWN, NODE_UNKNOWN, volume data is on home",
        "NODE_DOWN, NODE_UNKNOWN, volume data has a copy on standby",
        "NODE_DOWN, NODE_DOWN, ''",
        "NODE_DOWN, NODE_READY, ''",
        "NODE_READY, NODE_UNKNOWN, ''"
    })
    void aRestoreWaitsForTheNodesThatDecideOnTheCopy(NodeState home, NodeState standby, String reason) {
        var volume = Volume.newBuilder().setId("data").setName("data").setHome("home");
        volume.getStandbyBuilder().setNodeId("standby");
        var state = new ClusterStateBuilder()
                .put(node("home", home))
                .put(node("standby", standby))
                .put(volume.build())
                .put(FilledVolumes.standbyCopy(volume));

        assertThat(RecoveryRequests.undecided(state.build())
                        .map(text -> text.substring(0, text.indexOf(',')))
                        .findAny()
                        .orElse(""))
                .isEqualTo(reason);
    }

    private static Node node(String name, NodeState state) {
        var node = Specs.node(name);
        node.getStatusBuilder().setState(state);
        return node.build();
    }
}
