package dev.muster.manager.node.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.NetworkEndpoint;
import dev.muster.api.NodeState;
import org.junit.jupiter.api.Test;

class KeptUnhealthyItemsTest {
    private final Cluster3 cluster = new Cluster3();

    private NetworkEndpoint endpoint() {
        return NetworkItems.endpoint(cluster.state(), Cluster3.INGRESS, "web2")
                .orElseThrow()
                .getEndpoint();
    }

    @Test
    void anUnhealthyTaskIsListedLikeAStartingOneAndIsNoLastResort() {
        assertThat(endpoint().getServing()).isTrue();

        cluster.task("web2", task -> task.getStatusBuilder().setUnhealthy(true));
        assertThat(endpoint().getServing()).isFalse();
        assertThat(endpoint().getStarting()).isTrue();

        cluster.node("node2", node -> node.getStatusBuilder().setState(NodeState.NODE_DOWN));
        assertThat(endpoint().getServing()).isFalse();
    }

    @Test
    void aChangeOfTheLabelReachesTheTasksThatRun() {
        for (var value : new String[] {"keep", "replace"}) {
            try (var updates = cluster.log.states().subscribe()) {
                cluster.service(
                        "0web",
                        service ->
                                service.getSpecBuilder().getAnnotationsBuilder().putLabels("muster.unhealthy", value));

                assertThat(NodeChanges.of(updates.poll().orElseThrow()).tasks()).containsOnlyKeys("node1", "node2");
            }
            assertThat(AssignmentSets.of(cluster.state(), "node2")
                            .get(ItemKey.task("web2"))
                            .getTask()
                            .getKeepUnhealthy())
                    .isEqualTo(value.equals("keep"));
        }
    }
}
