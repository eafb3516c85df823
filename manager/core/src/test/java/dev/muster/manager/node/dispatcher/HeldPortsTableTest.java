package dev.muster.manager.node.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.PortConfig;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeldPortsTableTest {
    private final Simulation cluster = new Simulation(1);

    private List<PortConfig> portsForNodes(String id) {
        return NetworkItems.service(cluster.state(), "ingress", id)
                .orElseThrow()
                .getService()
                .getPortsList();
    }

    @Test
    void nodesLeaveAHeldPortToDocker() {
        cluster.nodes(1);
        var id = cluster.create(Specs.published(Specs.replicated("web", 1), 80, 8080));
        cluster.settle();
        assertThat(portsForNodes(id)).hasSize(1);

        cluster.replace(cluster.service("web").toBuilder().setPortsHeld(true).build());

        assertThat(portsForNodes(id)).isEmpty();
    }
}
