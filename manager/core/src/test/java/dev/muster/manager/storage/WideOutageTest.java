package dev.muster.manager.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.NodeState;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** If half of the nodes are lost, the cause is probably not the hosts. */
class WideOutageTest {
    @Test
    void nothingFailsOverWhileMostNodesWaitToBeMarkedAsDown() {
        var nodes = new FailoverCluster(1, 40);
        var old = nodes.deploy(FailoverCluster.shared("db"));
        IntStream.range(10, 35)
                .forEach(number -> nodes.simulation.nodeState("node" + number, NodeState.NODE_DISCONNECTED));
        nodes.lose(old.getNodeId(), false);
        nodes.run(240);

        assertThat(nodes.current(old).hasFence()).isFalse();
        assertThat(nodes.plan("db").obstacle().orElseThrow()).contains("26 of the 41 nodes are down");
    }
}
