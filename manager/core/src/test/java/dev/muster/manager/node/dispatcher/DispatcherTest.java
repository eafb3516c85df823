package dev.muster.manager.node.dispatcher;

import static dev.muster.manager.node.dispatcher.Cluster3.FRONT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.AssignmentsMessage;
import dev.muster.api.ChangeSet;
import dev.muster.api.ClusterSpec;
import dev.muster.api.Kind;
import dev.muster.api.NodeState;
import dev.muster.api.NodeStatus;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ProposalResult;
import dev.muster.manager.state.proposal.Proposer;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Sessions and heartbeats of one leadership, on a stopped clock. */
class DispatcherTest {
    private static final Duration PERIOD = Duration.ofSeconds(5);

    private final DispatcherFixture fixture = new DispatcherFixture();
    private final Cluster3 cluster = fixture.cluster;
    private final Dispatcher dispatcher = fixture.dispatcher;

    @Test
    void registeringMakesANodeReadyAndTellsItAboutItself() {
        cluster.node("node3", node -> node.clearStatus().clearDescription());

        var agent = fixture.agent("node3");

        var node = cluster.state().node("node3").orElseThrow();
        assertThat(node.getStatus())
                .isEqualTo(NodeStatus.newBuilder()
                        .setState(NodeState.NODE_READY)
                        .setAddress("192.168.0.3")
                        .setSince(Timestamps.of(Cluster3.NOW))
                        .build());
        assertThat(node.getDescription().getHostname()).isEqualTo("registered-node3");
        var told = agent.stream.sent.getLast();
        assertThat(told.getSessionId()).isEqualTo(agent.session.id()).hasSize(25);
        assertThat(told.getNode().getStatus()).isEqualTo(node.getStatus());
        assertThat(told.getHeartbeatPeriod().getSeconds()).isEqualTo(5);
        assertThat(told.getDataPathPort()).isEqualTo(4789);
        assertThat(told.getRootCaPem().toStringUtf8()).isEqualTo("pem");
    }

    @Test
    void theSessionTellsOfChangesButNotOfTheSameAgain() {
        var agent = fixture.agent("node1");
        int before = agent.stream.sent.size();

        cluster.node(
                "node1", node -> node.getSpecBuilder().getAnnotationsBuilder().putLabels("zone", "a"));
        cluster.node("node1", node -> node.addAttachments(Cluster3.attachment(Cluster3.BACK, "10.0.2.11/24")));
        dispatcher.passUpdates();
        dispatcher.passUpdates();
        cluster.node("node1", node -> node.removeAttachments(2));
        dispatcher.passUpdates();

        assertThat(agent.stream.sent).hasSize(before + 1);
        assertThat(agent.stream
                        .sent
                        .getLast()
                        .getNode()
                        .getSpec()
                        .getAnnotations()
                        .getLabelsMap())
                .containsEntry("zone", "a");
    }

    /** The cluster object holds much that no agent is told, such as where the next network's addresses begin. */
    @Test
    void anIrrelevantChangeSendsNoMessage() {
        var agent = fixture.agent("node1");
        int before = agent.stream.sent.size();
        cluster.update(cluster.state().cluster().orElseThrow().toBuilder()
                .setSubnetCursor("10.0.9.0/24")
                .build());
        assertThat(agent.session.knows(SessionMessages.forAll(cluster.state()))).isTrue();
        dispatcher.passUpdates();
        assertThat(agent.stream.sent).hasSize(before);

        var period = cluster.state().cluster().orElseThrow().toBuilder();
        period.getSpecBuilder().getHeartbeatPeriodBuilder().setSeconds(10);
        cluster.update(period.build());
        assertThat(agent.session.knows(SessionMessages.forAll(cluster.state()))).isFalse();
        dispatcher.passUpdates();
        assertThat(agent.stream.sent).hasSize(before + 1);
        assertThat(agent.stream.sent.getLast().getHeartbeatPeriod().getSeconds())
                .isEqualTo(10);
    }

    @Test
    void anAgentThatReturnsGetsTheWholeAgainWithGreaterGenerations() {
        var before = fixture.agent("node1");
        cluster.task("web2", task -> task.setStatus(Cluster3.status(TaskState.TASK_FAILED)));
        dispatcher.passUpdates();

        var after = fixture.agent("node1");

        assertThat(after.last).hasSize(1);
        assertThat(after.last.getFirst().getType()).isEqualTo(AssignmentsMessage.Type.COMPLETE);
        assertThat(after.has).isEqualTo(AssignmentSets.of(cluster.state(), "node1"));
        assertThat(after.generation.getNumber()).isGreaterThan(before.generation.getNumber());
        assertThat(code(before.stream.failure)).isEqualTo(Status.Code.ABORTED);
        assertThat(before.feed.poll()).isEmpty();
        assertThatThrownBy(() -> dispatcher.heartbeat("node1", before.session.id()))
                .hasMessageContaining("session " + before.session.id() + " is not known");
    }

    @Test
    void aSilentNodeIsDownAfterThreePeriods() {
        var silent = fixture.agent("node1");
        var alive = fixture.agent("node2");
        for (int period = 0; period < 2; period++) {
            fixture.pass(PERIOD);
            dispatcher.heartbeat("node2", alive.session.id());
        }
        fixture.pass(PERIOD.minusNanos(1));
        assertThat(status("node1").getState()).isEqualTo(NodeState.NODE_READY);

        fixture.pass(Duration.ofNanos(1));

        assertThat(status("node1").getState()).isEqualTo(NodeState.NODE_DOWN);
        assertThat(status("node1").getMessage()).isEqualTo("heartbeat failure");
        assertThat(status("node2").getState()).isEqualTo(NodeState.NODE_READY);
        assertThat(code(silent.stream.failure)).isEqualTo(Status.Code.ABORTED);
        assertThatThrownBy(() -> dispatcher.heartbeat("node1", silent.session.id()))
                .isInstanceOfSatisfying(
                        StatusRuntimeException.class,
                        e -> assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.ABORTED));
        alive.take();
        assertThat(alive.serving(FRONT, "web1"))
                .as("until a loop gives the task up")
                .isTrue();

        fixture.agent("node1");
        assertThat(status("node1").getState()).isEqualTo(NodeState.NODE_READY);
        assertThat(status("node1").getMessage()).isEmpty();
    }

    @Test
    void whileTheManagerStoodStillNobodyWasSilent() {
        fixture.agent("node1");
        var heard = fixture.agent("node2");
        fixture.pass(PERIOD);

        fixture.nanos.addAndGet(Duration.ofHours(1).toNanos());
        dispatcher.heartbeat("node2", heard.session.id());
        dispatcher.passHeartbeats();

        assertThat(status("node1").getState()).isEqualTo(NodeState.NODE_READY);
        fixture.pass(PERIOD.multipliedBy(2).minusSeconds(2));
        assertThat(status("node1").getState()).as("has its time to be heard").isEqualTo(NodeState.NODE_READY);
        fixture.pass(PERIOD.plusSeconds(2));
        assertThat(status("node1").getState()).isEqualTo(NodeState.NODE_DOWN);
        assertThat(status("node2").getState())
                .as("has no more time than ever, though it was heard before the first pass")
                .isEqualTo(NodeState.NODE_DOWN);
    }

    @Test
    void aNodeWhoseAgentHasGoneIsDisconnectedThenDown() {
        var agent = fixture.agent("node1");
        agent.stream.onCancel.run();
        fixture.pass(AgentConnections.MIN_ABSENCE.minusNanos(1));
        assertThat(status("node1").getState()).isEqualTo(NodeState.NODE_READY);

        fixture.pass(Duration.ofNanos(1));

        assertThat(status("node1").getState()).isEqualTo(NodeState.NODE_DISCONNECTED);
        assertThat(status("node1").getMessage()).isEqualTo("node is currently trying to find new manager");
        long version = cluster.state().version();
        fixture.pass(Duration.ofSeconds(1));
        assertThat(cluster.state().version()).as("said once").isEqualTo(version);

        fixture.pass(PERIOD.multipliedBy(3).minus(AgentConnections.MIN_ABSENCE).minusSeconds(1));
        assertThat(status("node1").getState()).isEqualTo(NodeState.NODE_DOWN);
        assertThat(status("node1").getMessage()).isEqualTo("heartbeat failure");
        fixture.pass(AgentConnections.MIN_ABSENCE);
        assertThat(status("node1").getState()).isEqualTo(NodeState.NODE_DOWN);
    }

    @Test
    void anAgentThatIsBackSoonHasNotBeenAway() {
        var agent = fixture.agent("node1");
        agent.stream.onCancel.run();
        fixture.pass(AgentConnections.MIN_ABSENCE.minusNanos(1));
        fixture.agent("node1");
        long version = cluster.state().version();

        fixture.pass(AgentConnections.MIN_ABSENCE);

        assertThat(cluster.state().version()).isEqualTo(version);
        assertThat(status("node1").getState()).isEqualTo(NodeState.NODE_READY);
    }

    @Test
    void theEndOfAnEarlierVisitIsNoticedLateAndSaysNothing() {
        var visits = new AgentConnections(fixture.nanos::get);
        long first = visits.begin("node1");
        long second = visits.begin("node1");
        visits.end("node1", first);
        fixture.nanos.addAndGet(AgentConnections.MIN_ABSENCE.toNanos());
        assertThat(visits.missed()).isEmpty();

        visits.end("node1", second);
        fixture.nanos.addAndGet(AgentConnections.MIN_ABSENCE.toNanos());
        assertThat(visits.missed()).containsExactly("node1");
    }

    @Test
    void heartbeatsAreAnsweredWithTheSpreadPeriodOfTheCluster() {
        var agent = fixture.agent("node1");
        cluster.update(cluster.state().cluster().orElseThrow().toBuilder()
                .setSpec(ClusterSpec.newBuilder()
                        .setHeartbeatPeriod(
                                com.google.protobuf.Duration.newBuilder().setSeconds(10)))
                .build());
        var periods = new ArrayList<Duration>();
        for (int i = 0; i < 100; i++) {
            periods.add(dispatcher.heartbeat("node1", agent.session.id()));
        }

        assertThat(periods).allMatch(period -> period.toMillis() >= 9000 && period.toMillis() <= 11000);
        assertThat(periods.stream().distinct().count()).isGreaterThan(50);
    }

    @Test
    void aNewLeaderHasHeardOfNoNodeAndWaitsTwiceAsLong() {
        cluster.node("node2", node -> node.getStatusBuilder().setState(NodeState.NODE_DISCONNECTED));
        cluster.node(
                "node3",
                node -> node.getStatusBuilder().setState(NodeState.NODE_DOWN).setMessage("gone"));
        var next = fixture.dispatcher(cluster.log);
        next.register(
                "node1", "192.168.0.1", DispatcherFixture.request("node1"), LatestOnlyStream.to(new FakeStream<>()));
        next.markUnknown();

        assertThat(status("node1").getState()).isEqualTo(NodeState.NODE_READY);
        assertThat(status("node2").getState()).isEqualTo(NodeState.NODE_UNKNOWN);
        assertThat(status("node2").getMessage())
                .isEqualTo("Node moved to \"unknown\" state due to leadership change in cluster");
        assertThat(status("node3").getMessage()).as("down stays down").isEqualTo("gone");

        fixture.pass(next, PERIOD.multipliedBy(6).minusNanos(1));
        assertThat(status("node2").getState()).isEqualTo(NodeState.NODE_UNKNOWN);
        fixture.pass(next, Duration.ofNanos(1));
        assertThat(status("node2").getState()).isEqualTo(NodeState.NODE_DOWN);
        assertThat(status("node2").getMessage()).isEqualTo("heartbeat failure for node in \"unknown\" state");
    }

    @Test
    void aNewLeaderCallsNoNodeDownWhileOthersAreStillComingBack() {
        var next = fixture.dispatcher(cluster.log);
        next.markUnknown();
        fixture.pass(next, PERIOD.multipliedBy(5));
        next.register(
                "node1", "192.168.0.1", DispatcherFixture.request("node1"), LatestOnlyStream.to(new FakeStream<>()));
        fixture.pass(next, PERIOD);
        next.register(
                "node1", "192.168.0.1", DispatcherFixture.request("node1"), LatestOnlyStream.to(new FakeStream<>()));

        fixture.pass(next, PERIOD.minusNanos(1));
        assertThat(status("node2").getState()).isEqualTo(NodeState.NODE_UNKNOWN);
        fixture.pass(next, Duration.ofNanos(1));
        assertThat(status("node2").getState())
                .as("only a node's first return counts")
                .isEqualTo(NodeState.NODE_DOWN);
    }

    @Test
    void aNodeThatRegistersWhileItIsMarkedDownIsReady() {
        fixture.agent("node1");
        var next = new AtomicReference<Dispatcher>();
        next.set(fixture.dispatcher(new Proposer() {
            private boolean registering;

            @Override
            public List<ProposalResult> propose(List<ChangeSet> changeSets) {
                // What is proposed here is decided on, and not in the log yet.
                if (!registering) {
                    registering = true;
                    next.get()
                            .register(
                                    "node1",
                                    "192.168.0.1",
                                    DispatcherFixture.request("node1"),
                                    LatestOnlyStream.to(new FakeStream<>()));
                }
                return cluster.log.propose(changeSets);
            }

            @Override
            public ClusterState read() {
                return cluster.log.read();
            }
        }));

        next.get().markUnknown();

        assertThat(status("node1").getState()).isEqualTo(NodeState.NODE_READY);
        assertThat(status("node2").getState()).isEqualTo(NodeState.NODE_UNKNOWN);
    }

    @Test
    void aRemovedNodeIsToldSo() {
        var agent = fixture.agent("node3");
        cluster.delete(Kind.KIND_NODE, "node3");
        dispatcher.passUpdates();

        assertThat(code(agent.stream.failure)).isEqualTo(Status.Code.NOT_FOUND);
        assertThatThrownBy(() -> fixture.agent("node3"))
                .isInstanceOfSatisfying(
                        StatusRuntimeException.class,
                        e -> assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.NOT_FOUND));
    }

    /** Otherwise nodes that come back would each build the large tables anew, for a state that is over. */
    @Test
    void theFeedOfAChangedNodeMovesToTheNewestStateAtOnce() {
        var agent = fixture.agent("node3");
        fixture.pass(Duration.ofSeconds(1));

        cluster.node("node3", node -> node.getStatusBuilder().setMessage("is back"));
        dispatcher.passUpdates();

        assertThat(agent.feed.confirmed(cluster.state().version())).isTrue();
    }

    @Test
    void aNodeThatRegistersAllTheTimeIsSlowedDown() {
        for (int i = 0; i < 3; i++) {
            fixture.agent("node1");
        }
        assertThatThrownBy(() -> fixture.agent("node1")).hasMessageContaining("registers too often");
        fixture.agent("node2");

        fixture.nanos.addAndGet(Duration.ofSeconds(8).toNanos());
        fixture.agent("node1");
    }

    /** Otherwise each change would cost something for every node, or old states would stay in memory. */
    @Test
    void aChangeIsLookedAtForThoseItConcernsAtOnceAndForTheOthersWithinASecond() {
        var concerned = fixture.agent("node2");
        var other = fixture.agent("node3");
        fixture.pass(Duration.ofSeconds(1));

        cluster.task("db1", task -> task.setStatus(Cluster3.status(TaskState.TASK_FAILED)));
        dispatcher.passUpdates();
        long version = cluster.state().version();
        concerned.take();
        concerned.acknowledge();
        assertThat(concerned.feed.confirmed(version)).isTrue();
        assertThat(other.feed.confirmed(version)).isFalse();

        fixture.pass(Duration.ofSeconds(1));
        assertThat(other.feed.confirmed(version)).isTrue();
        assertThat(other.feed.hasPending()).isFalse();
    }

    @Test
    void theEndOfALeadershipSendsAgentsToTheNextLeader() {
        var agent = fixture.agent("node1");

        dispatcher.close();

        assertThat(code(agent.stream.failure)).isEqualTo(Status.Code.FAILED_PRECONDITION);
        assertThat(Status.trailersFromThrowable(agent.stream.failure).get(DispatcherStatus.LEADER))
                .isEqualTo("10.9.9.9:2377");
        assertThat(agent.session.endOfStream().getStatus().getCode()).isEqualTo(Status.Code.FAILED_PRECONDITION);
        assertThatThrownBy(() -> dispatcher.heartbeat("node1", agent.session.id()))
                .isInstanceOfSatisfying(
                        StatusRuntimeException.class,
                        e -> assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.FAILED_PRECONDITION));
    }

    private NodeStatus status(String nodeId) {
        return cluster.state().node(nodeId).orElseThrow().getStatus();
    }

    private static Status.Code code(Throwable failure) {
        return Status.fromThrowable(failure).getCode();
    }
}
