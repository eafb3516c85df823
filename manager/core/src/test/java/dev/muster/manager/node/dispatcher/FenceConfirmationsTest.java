package dev.muster.manager.node.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.FloatingAddress;
import dev.muster.api.NodeState;
import dev.muster.api.Task;
import dev.muster.api.TaskFence;
import dev.muster.api.Timestamps;
import dev.muster.api.Witness;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FenceConfirmationsTest {
    private final DispatcherFixture fixture = new DispatcherFixture();
    private final Cluster3 cluster = fixture.cluster;

    private TaskFence.State fenceAfterPass() {
        fixture.dispatcher.passHeartbeats();
        return cluster.state().task("web1").orElseThrow().getFence().getState();
    }

    private void assertWaits(int seconds, TaskFence.State then, DispatcherFixture.FakeAgent... agents) {
        for (int i = 0; i < seconds; i++) {
            for (var agent : agents) {
                fixture.dispatcher.heartbeat(agent.nodeId, agent.session.id());
            }
            assertThat(fenceAfterPass()).isEqualTo(TaskFence.State.PENDING);
            fixture.nanos.addAndGet(Duration.ofSeconds(1).toNanos());
        }
        assertThat(fenceAfterPass()).isEqualTo(then);
    }

    @Test
    void timeWithoutALeaderDoesNotCountAsWaiting() {
        var neverConfirms = fixture.agent("node2");
        cluster.node("node1", node -> node.getStatusBuilder().setState(NodeState.NODE_DOWN));
        cluster.task("web1", task -> task.getFenceBuilder().setSince(Timestamps.of(Cluster3.NOW.minusSeconds(3600))));
        assertWaits(30, TaskFence.State.OVERDUE, neverConfirms);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyAUsersFenceStopsWaitingForTheEndOfTheLease(boolean automatic) {
        cluster.node("node1", node -> node.getStatusBuilder().setState(NodeState.NODE_DOWN));
        cluster.task("web1", task -> {
            task.getFenceBuilder().setNumber(7).setAutomatic(automatic);
            task.getLeaseBuilder()
                    .addListsBuilder()
                    .setEnforced(true)
                    .setNeeded(1)
                    .setStandby(Witness.newBuilder().setNodeId("node2"))
                    .addManagers(Witness.newBuilder().setNodeId("node3"));
        });
        var agents = new DispatcherFixture.FakeAgent[] {fixture.agent("node2"), fixture.agent("node3")};
        revoke("node2", 7);
        revoke("node3", 6);
        assertWaits(30, automatic ? TaskFence.State.PENDING : TaskFence.State.OVERDUE, agents);

        revoke("node3", 7);
        for (var agent : agents) {
            agent.take();
            agent.acknowledge();
        }
        assertThat(fenceAfterPass()).isEqualTo(TaskFence.State.CONFIRMED);
    }

    private void revoke(String nodeId, long fence) {
        cluster.node(
                nodeId, node -> node.getDescriptionBuilder().getLeasesBuilder().putRevoked("web1", fence));
    }

    @Test
    void aNodeThatWasDroppedAsACandidateWhileItWasDownIsToldToo() {
        var address = FloatingAddress.newBuilder().setId("a");
        address.addCandidatesBuilder().setNodeId("node2");
        cluster.update(cluster.state().cluster().orElseThrow().toBuilder()
                .addFloatingAddresses(address)
                .build());
        cluster.node("node1", node -> node.getStatusBuilder().setState(NodeState.NODE_DOWN));
        cluster.node("node3", node -> {
            node.getStatusBuilder().setState(NodeState.NODE_DOWN).setAddress("192.168.0.3");
            node.getDescriptionBuilder().addFloatingAddressesBuilder().setId("a");
        });
        cluster.task("web1", Task.Builder::getFenceBuilder);

        assertThat(fixture.agent("node2").stream.sent.getLast().getFencedHostsList())
                .contains("192.168.0.3");
    }

    @Test
    void aFenceIsConfirmedWhenAllNodesInItsNetworksHaveAppliedIt() {
        var peer = fixture.agent("node2");
        var ingressOnly = fixture.agent("node3");
        cluster.node("node1", node -> node.getStatusBuilder().setState(NodeState.NODE_DOWN));
        cluster.task("web1", Task.Builder::getFenceBuilder);
        peer.take();
        peer.acknowledge();
        ingressOnly.take();
        assertThat(peer.serving(Cluster3.FRONT, "web1")).isFalse();
        assertThat(fenceAfterPass()).isEqualTo(TaskFence.State.PENDING);

        ingressOnly.feed.close();
        assertThat(fenceAfterPass()).as("a lost connection confirms nothing").isEqualTo(TaskFence.State.PENDING);

        fixture.agent("node3");
        assertThat(fenceAfterPass()).isEqualTo(TaskFence.State.CONFIRMED);
    }

    @Test
    void aRunningHostGetsNoConnectionsAndSomeTimeToGiveUpItsAddresses() {
        var address = FloatingAddress.newBuilder().setId("a");
        address.addCandidatesBuilder().setNodeId("node2");
        address.addCandidatesBuilder().setNodeId("node1");
        address.addFormerHoldersBuilder().setNodeId("node1");
        cluster.update(cluster.state().cluster().orElseThrow().toBuilder()
                .addFloatingAddresses(address)
                .build());
        cluster.node(
                "node1",
                node -> node.getStatusBuilder().setState(NodeState.NODE_DOWN).setAddress("192.168.0.1"));
        var peer = fixture.agent("node2");
        assertThat(peer.stream.sent.getLast().getFloatingAddresses(0).getFormerHoldersCount())
                .isOne();

        var other = fixture.agent("node3");
        cluster.node(
                "node2",
                node -> node.getDescriptionBuilder()
                        .getNetworkBuilder()
                        .getPeersBuilder()
                        .addAnswering("node1"));
        cluster.task("web1", task -> task.getFenceBuilder().setSince(Timestamps.of(Cluster3.NOW)));
        for (var agent : List.of(peer, other)) {
            agent.take();
            agent.acknowledge();
        }
        assertThat(peer.stream.sent.getLast().getFencedHostsList())
                .as("any candidate may have lost its session")
                .containsExactly(
                        "192.168.0.1",
                        cluster.state().node("node2").orElseThrow().getStatus().getAddress());
        assertWaits(10, TaskFence.State.CONFIRMED, peer, other);
        peer.take();
        assertThat(peer.stream.sent.getLast().getFencedHostsList()).containsExactly("192.168.0.1");
        assertThat(peer.stream.sent.getLast().getFloatingAddresses(0).getFormerHoldersList())
                .isEmpty();
    }
}
