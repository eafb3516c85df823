package dev.muster.manager.node.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.AssignmentsMessage;
import dev.muster.api.NodeState;
import dev.muster.api.SessionMessage;
import dev.muster.api.Timestamps;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** After a change of leader all agents connect at the same time, and each is sent its full assignments again. */
class ResyncTest {
    private static final int NODES = 500;

    /** Half of the nodes have a new description, and are written once. */
    private static final int UNCHANGED = NODES / 2;

    private final Cluster3 cluster = new Cluster3();

    @Test
    @Timeout(60)
    void hundredsOfAgentsComeToANewLeaderAtOnce() throws Exception {
        for (int number = 4; number <= NODES; number++) {
            var address = "10.0." + (8 + number / 250) + "." + (1 + number % 250) + "/16";
            cluster.create(Cluster3.node(number, List.of(Cluster3.attachment(Cluster3.FRONT, address))));
        }
        cluster.node("node3", node -> node.addAttachments(Cluster3.attachment(Cluster3.FRONT, "10.0.1.13/16")));
        for (var nodeId : List.copyOf(cluster.state().nodes().keySet()).subList(0, UNCHANGED)) {
            cluster.node(
                    nodeId,
                    node -> node.setDescription(
                                    DispatcherFixture.request(nodeId).getDescription())
                            .getStatusBuilder()
                            .setAddress("192.0.2.1")
                            .setSince(Timestamps.of(Cluster3.NOW)));
        }
        int before = cluster.log.entries().size();
        var dispatcher = new Dispatcher(
                cluster.log.states(),
                cluster.log,
                2,
                () -> Cluster3.NOW,
                System::nanoTime,
                new SplittableRandom(7),
                Optional::empty);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor();
                dispatcher) {
            threads.execute(() -> dispatcher.runUpdates(() -> {}));
            threads.execute(() -> dispatcher.runHeartbeats(() -> {}));
            var agents = new ArrayList<Future<Integer>>();
            for (var nodeId : cluster.state().nodes().keySet()) {
                agents.add(threads.submit(agent(dispatcher, nodeId)));
            }
            for (var agent : agents) {
                assertThat(agent.get()).as("nodes that each is told of").isGreaterThanOrEqualTo(NODES - 1);
            }
        }

        var written =
                cluster.log.entries().subList(before, cluster.log.entries().size());
        assertThat(written).hasSize(NODES - UNCHANGED);
        var states = written.stream()
                .flatMap(entry -> entry.getChangeSets(0).getChangesList().stream())
                .map(change -> change.getObject().getNode().getStatus().getState())
                .collect(Collectors.toSet());
        assertThat(states).as("nobody is written off").containsExactly(NodeState.NODE_READY);
        assertThat(cluster.state().nodes().values())
                .hasSize(NODES)
                .allMatch(node -> node.getStatus().getState() == NodeState.NODE_READY);
    }

    /** Registers, takes the whole, confirms it, and lives on. Returns how many peers it has. */
    private static Callable<Integer> agent(Dispatcher dispatcher, String nodeId) {
        return () -> {
            var messageStream = LatestOnlyStream.to(new FakeStream<SessionMessage>());
            var session = dispatcher.register(nodeId, "192.0.2.1", DispatcherFixture.request(nodeId), messageStream);
            var feed = dispatcher.openFeed(session, List.of());
            var messages = feed.await(() -> true).orElseThrow();
            assertThat(messages.getFirst().getType()).isEqualTo(AssignmentsMessage.Type.COMPLETE);
            dispatcher.acknowledge(feed, messages.getLast().getGeneration());
            assertThat(dispatcher.heartbeat(nodeId, session.id())).isPositive();
            return (int) messages.stream()
                    .flatMap(message -> message.getChangesList().stream())
                    .filter(change -> change.getSet().hasPeer())
                    .filter(change -> change.getSet().getPeer().getNetworkId().equals(Cluster3.FRONT))
                    .count();
        };
    }
}
