package dev.muster.manager.node.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ChangeSet;
import dev.muster.api.Node;
import dev.muster.api.NodeRole;
import dev.muster.api.NodeState;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ProposalResult;
import dev.muster.manager.state.proposal.Proposer;
import dev.muster.manager.state.proposal.ReadFailedException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Many nodes lose their connections at once, and a busy leader lets them in one after the other. */
class ReturningCrowdTest {
    private static final int FIRST = 10;

    private final DispatcherFixture fixture = new DispatcherFixture();

    private List<String> disconnect(int count) {
        var nodes = IntStream.range(FIRST, FIRST + count)
                .mapToObj(number -> Cluster3.node(number, List.of()))
                .toList();
        nodes.forEach(fixture.cluster::create);
        nodes.forEach(node -> fixture.agent(node.getId()).stream.onCancel.run());
        return nodes.stream().map(Node::getId).toList();
    }

    private NodeState after(int seconds, String nodeId) {
        fixture.pass(Duration.ofSeconds(seconds));
        return fixture.cluster.state().node(nodeId).orElseThrow().getStatus().getState();
    }

    @Test
    void noneIsDownWhileOthersStillComeBack() {
        var nodes = disconnect(NodeEligibility.CROWD);
        for (var node : nodes.subList(0, 5)) {
            assertThat(after(8, nodes.getLast())).isEqualTo(NodeState.NODE_DISCONNECTED);
            fixture.agent(node);
        }

        assertThat(after(9, nodes.get(10))).isEqualTo(NodeState.NODE_DISCONNECTED);
        assertThat(after(1, nodes.get(10))).isEqualTo(NodeState.NODE_DOWN);
    }

    @Test
    void noneIsDownWhileThoseThatHaveRegisteredStillSendTheirFirstHeartbeats() {
        var nodes = disconnect(NodeEligibility.CROWD);
        fixture.pass(Duration.ofSeconds(3));
        var back = nodes.stream().map(fixture::agent).toList();
        for (var agent : back.subList(0, 5)) {
            assertThat(after(8, nodes.getLast())).isEqualTo(NodeState.NODE_READY);
            fixture.dispatcher.heartbeat(agent.nodeId, agent.session.id());
        }

        assertThat(after(10, nodes.get(10))).isEqualTo(NodeState.NODE_DOWN);
    }

    @Test
    void allAreDownAfterTheUsualTimeIfNoneComesBack() {
        var nodes = disconnect(NodeEligibility.CROWD);

        assertThat(after(15, nodes.getLast())).isEqualTo(NodeState.NODE_DOWN);
    }

    @Test
    void mostNodesAreMarkedDownGraduallyAndThoseThatComeBackKeepTheirTasks() {
        var nodes = IntStream.range(FIRST, FIRST + 200)
                .mapToObj(number -> Cluster3.node(number, List.of()))
                .toList();
        nodes.forEach(fixture.cluster::create);
        var ids = nodes.stream()
                .map(node -> fixture.agent(node.getId()).nodeId)
                .sorted()
                .toList();

        assertThat(after(15, ids.getLast())).as("gets no new tasks").isEqualTo(NodeState.NODE_DISCONNECTED);
        assertThat(down(ids)).isEqualTo(40);
        fixture.pass(Duration.ofSeconds(5));
        assertThat(down(ids)).isEqualTo(45);

        var back = fixture.agent(ids.getLast());
        fixture.pass(Duration.ofSeconds(9));
        assertThat(down(ids)).as("others may be on their way").isEqualTo(45);
        for (int seconds = 0; seconds < 170; seconds += 5) {
            assertThat(after(5, back.nodeId)).isEqualTo(NodeState.NODE_READY);
            fixture.dispatcher.heartbeat(back.nodeId, back.session.id());
        }
        assertThat(down(ids)).isEqualTo(199);
        assertThat(after(15, back.nodeId)).isEqualTo(NodeState.NODE_DOWN);
    }

    @Test
    void theNodesOfALargeClusterAreToldToPauseLonger() {
        var sent = fixture.agent("node1").stream.sent;
        assertThat(sent.getLast().hasMaxRetryPause()).isFalse();

        IntStream.range(FIRST, FIRST + 1000)
                .forEach(number -> fixture.cluster.create(Cluster3.node(number, List.of())));
        fixture.dispatcher.passUpdates();

        assertThat(sent.getLast().getMaxRetryPause().getSeconds()).isEqualTo(16);
    }

    @Test
    void aNodeOfALargeClusterMayEndItsPauseBeforeItIsDown() {
        var sleeper = disconnect(NodeEligibility.CROWD).getLast();
        IntStream.range(100, 2100).forEach(number -> fixture.cluster.create(Cluster3.node(number, List.of())));
        fixture.pass(Duration.ofSeconds(8));
        fixture.agent("node" + FIRST);

        assertThat(after(31, sleeper)).isEqualTo(NodeState.NODE_DISCONNECTED);
        assertThat(after(2, sleeper)).isEqualTo(NodeState.NODE_DOWN);
    }

    @Test
    void waitingRegistrationsHideADeadNodeForTenMinutesAtMost() {
        var node = disconnect(1).getFirst();
        for (int seconds = 10; seconds < 615; seconds += 10) {
            assertThat(after(10, node)).isEqualTo(NodeState.NODE_DISCONNECTED);
            fixture.dispatcher.registrationWaits();
        }

        assertThat(after(10, node)).isEqualTo(NodeState.NODE_DOWN);
    }

    @Test
    void noneIsDownWhileRegistrationsHaveToWait() {
        var node = disconnect(1).getFirst();
        for (int i = 0; i < 5; i++) {
            assertThat(after(14, node)).isEqualTo(NodeState.NODE_DISCONNECTED);
            fixture.dispatcher.registrationWaits();
        }

        assertThat(after(19, node)).isEqualTo(NodeState.NODE_DISCONNECTED);
        assertThat(after(1, node)).isEqualTo(NodeState.NODE_DOWN);
    }

    private long down(List<String> ids) {
        return ids.stream().filter(id -> after(0, id) == NodeState.NODE_DOWN).count();
    }

    @Test
    void aNewLeaderWritesOnlyTheNodesThatStayAway() {
        var nodes = disconnect(NodeEligibility.CROWD);
        fixture.cluster.node(
                "node1",
                node -> node.setRole(NodeRole.ROLE_MANAGER)
                        .getManagerStatusBuilder()
                        .setAddress("m:1"));
        var next = fixture.dispatcher(fixture.cluster.log);
        next.markUnknown();
        assertThat(after(0, "node1")).as("may have been the leader").isEqualTo(NodeState.NODE_UNKNOWN);
        long version = fixture.cluster.state().version();

        nodes.subList(1, nodes.size()).forEach(node -> register(next, node));
        fixture.pass(next, Duration.ofSeconds(4));
        assertThat(fixture.cluster.state().version()).isEqualTo(version);

        fixture.pass(next, Duration.ofSeconds(1));
        assertThat(after(0, nodes.getFirst())).isEqualTo(NodeState.NODE_UNKNOWN);
    }

    @Test
    void aCrowdHasThreePeriodsToFindANewLeader() {
        var nodes = disconnect(NodeEligibility.CROWD);
        var next = fixture.dispatcher(fixture.cluster.log);
        next.markUnknown();
        long version = fixture.cluster.state().version();

        fixture.pass(next, Duration.ofSeconds(14));
        assertThat(fixture.cluster.state().version()).isEqualTo(version);

        fixture.pass(next, Duration.ofSeconds(1));
        assertThat(after(0, nodes.getFirst())).isEqualTo(NodeState.NODE_UNKNOWN);
    }

    @Test
    void aLeaderThatCannotConfirmItsStateWritesTheNode() {
        fixture.agent("node1");
        long version = fixture.cluster.state().version();

        register(
                fixture.dispatcher(new Proposer() {
                    @Override
                    public List<ProposalResult> propose(List<ChangeSet> changeSets) {
                        return fixture.cluster.log.propose(changeSets);
                    }

                    @Override
                    public ClusterState read() {
                        throw new ReadFailedException("no majority");
                    }
                }),
                "node1");

        assertThat(fixture.cluster.state().version()).isEqualTo(version + 1);
    }

    private static void register(Dispatcher leader, String nodeId) {
        leader.register(
                nodeId,
                "192.168.0." + nodeId.substring(4),
                DispatcherFixture.request(nodeId),
                LatestOnlyStream.to(new FakeStream<>()));
    }

    @Test
    void aFewNodesDoNotWaitForEachOther() {
        var nodes = disconnect(NodeEligibility.CROWD - 1);
        fixture.pass(Duration.ofSeconds(8));
        fixture.agent(nodes.getFirst());

        assertThat(after(7, nodes.getLast())).isEqualTo(NodeState.NODE_DOWN);
    }

    @Test
    void aNodeThatComesAndGoesProlongsTheWaitOnce() {
        var nodes = disconnect(NodeEligibility.CROWD + 1);
        for (int i = 0; i < 2; i++) {
            fixture.pass(Duration.ofSeconds(8));
            fixture.agent(nodes.getFirst()).stream.onCancel.run();
        }

        assertThat(after(1, nodes.getLast())).isEqualTo(NodeState.NODE_DISCONNECTED);
        assertThat(after(1, nodes.getLast())).isEqualTo(NodeState.NODE_DOWN);
    }
}
