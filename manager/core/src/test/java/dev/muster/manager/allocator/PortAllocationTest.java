package dev.muster.manager.allocator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.PortConfig;
import dev.muster.api.PortProtocol;
import dev.muster.api.TaskState;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks in the state which published ports the allocator gives to services. */
class PortAllocationTest {
    private final Simulation cluster = new Simulation(4);

    @BeforeEach
    void twoNodes() {
        cluster.nodes(2);
        cluster.settle();
    }

    @Test
    void portsWithoutANumberGetOneAndKeepIt() {
        cluster.create(Specs.published(Specs.published(Specs.replicated("a", 1), 80, 0), 81, 0));
        cluster.settle();
        assertThat(ports("a")).containsExactly(30000, 30001);
        cluster.update("a", spec -> {
            spec.getEndpointBuilder().removePorts(0);
            return Specs.published(spec, 9, 30000);
        });
        cluster.settle();
        assertThat(ports("a")).containsExactly(30001, 30000);
    }

    @Test
    void portsThatAreChosenLeaveTheProcessesOfHostsAlone() {
        cluster.node("node1", node -> {
            node.getDescriptionBuilder().addTcpPorts(30000).addUdpPorts(30001);
            return node;
        });
        cluster.create(Specs.published(Specs.published(Specs.replicated("a", 1), 80, 0), 81, 0));
        cluster.settle();
        assertThat(ports("a")).containsExactly(30001, 30002);
    }

    @Test
    void aPortOfAnotherServiceIsRefusedInSwarmsWordsUntilItIsFree() {
        cluster.create(Specs.published(Specs.replicated("a", 1), 80, 80));
        cluster.settle();
        cluster.create(Specs.published(Specs.replicated("b", 1), 80, 80));
        cluster.settle();
        var owner = cluster.service("a").getId();
        assertThat(cluster.service("b").getEndpoint().getErr())
                .isEqualTo("port '80' is already in use by service 'a' (" + owner + ") as an ingress port");
        assertThat(cluster.tasks("b").getFirst().getStatus().getErr())
                .isEqualTo(cluster.service("b").getEndpoint().getErr());
        cluster.remove("a");
        cluster.run(Duration.ofSeconds(3));
        assertThat(cluster.tasks("b").getFirst().getStatus().getState()).isEqualTo(TaskState.TASK_RUNNING);
        assertThat(cluster.service("b").getEndpoint().getErr()).isEmpty();
    }

    @Test
    void aServiceThatIsRemovedGivesItsPortUpBeforeItsTasksHaveStopped() {
        cluster.agents().times(Duration.ofSeconds(1), Duration.ofMinutes(1));
        cluster.create(Specs.published(Specs.replicated("a", 1), 80, 80));
        cluster.run(Duration.ofSeconds(2));
        cluster.create(Specs.published(Specs.replicated("b", 1), 80, 80));
        cluster.settle();
        assertThat(cluster.service("b").getEndpoint().getErr()).isNotEmpty();
        cluster.remove("a");
        cluster.run(Duration.ofSeconds(3));
        assertThat(cluster.tasks("b").getFirst().getStatus().getState()).isEqualTo(TaskState.TASK_RUNNING);
    }

    @Test
    void protocolsAndHostPortsAreApart() {
        var spec = Specs.replicated("a", 1);
        spec.getEndpointBuilder()
                .addPorts(PortConfig.newBuilder().setTargetPort(53).setPublishedPort(53))
                .addPorts(PortConfig.newBuilder()
                        .setTargetPort(53)
                        .setPublishedPort(53)
                        .setProtocol(PortProtocol.PROTOCOL_UDP));
        cluster.create(spec);
        var onHost = Specs.replicated("b", 1);
        Specs.publishedOnHost(onHost, 54, 54);
        cluster.create(onHost);
        cluster.create(Specs.published(Specs.replicated("c", 1), 54, 54));
        cluster.settle();
        assertThat(cluster.service("a").getEndpoint().getErr()).isEmpty();
        assertThat(List.of(cluster.service("b"), cluster.service("c")))
                .as("one of the two has the port")
                .extracting(service -> service.getEndpoint().getErr().isEmpty())
                .containsExactlyInAnyOrder(true, false);
        assertThat(cluster.service("b").getEndpoint().getVirtualIpsList())
                .as("ports on the host need no ingress")
                .isEmpty();
    }

    private List<Integer> ports(String service) {
        return cluster.service(service).getEndpoint().getPortsList().stream()
                .map(PortConfig::getPublishedPort)
                .toList();
    }
}
