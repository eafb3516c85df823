package dev.muster.manager.node.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Node;
import dev.muster.api.NodeState;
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
        var nodes = disconnect(NodePresence.CROWD);
        for (var node : nodes.subList(0, 5)) {
            assertThat(after(8, nodes.getLast())).isEqualTo(NodeState.NODE_DISCONNECTED);
            fixture.agent(node);
        }

        assertThat(after(9, nodes.getLast())).isEqualTo(NodeState.NODE_DISCONNECTED);
        assertThat(after(1, nodes.getLast())).isEqualTo(NodeState.NODE_DOWN);
    }

    @Test
    void allAreDownAfterTheUsualTimeIfNoneComesBack() {
        var nodes = disconnect(NodePresence.CROWD);

        assertThat(after(15, nodes.getLast())).isEqualTo(NodeState.NODE_DOWN);
    }

    @Test
    void aFewNodesDoNotWaitForEachOther() {
        var nodes = disconnect(NodePresence.CROWD - 1);
        fixture.pass(Duration.ofSeconds(8));
        fixture.agent(nodes.getFirst());

        assertThat(after(7, nodes.getLast())).isEqualTo(NodeState.NODE_DOWN);
    }

    @Test
    void aNodeThatComesAndGoesProlongsTheWaitOnce() {
        var nodes = disconnect(NodePresence.CROWD + 1);
        for (int i = 0; i < 2; i++) {
            fixture.pass(Duration.ofSeconds(8));
            fixture.agent(nodes.getFirst()).stream.onCancel.run();
        }

        assertThat(after(1, nodes.getLast())).isEqualTo(NodeState.NODE_DISCONNECTED);
        assertThat(after(1, nodes.getLast())).isEqualTo(NodeState.NODE_DOWN);
    }
}
