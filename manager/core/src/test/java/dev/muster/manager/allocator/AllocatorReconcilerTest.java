package dev.muster.manager.allocator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Annotations;
import dev.muster.api.Driver;
import dev.muster.api.EndpointSpec;
import dev.muster.api.Ipam;
import dev.muster.api.IpamConfig;
import dev.muster.api.Network;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.NetworkSpec;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.VirtualIp;
import dev.muster.manager.monitoring.health.ServiceHealth;
import dev.muster.manager.service.placement.HostNetworks;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ClusterState;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks in the state what the allocator assigns to the objects that users create. */
class AllocatorReconcilerTest {
    private final Simulation cluster = new Simulation(4);

    @BeforeEach
    void twoNodes() {
        cluster.nodes(2);
        cluster.settle();
    }

    private Network network(String id) {
        return cluster.state().network(id).orElseThrow();
    }

    @Test
    void theIngressNetworkComesFirst() {
        var other = new Simulation(5);
        other.network("a-before-ingress");
        other.settle();
        var ingress = other.state().network("ingress").orElseThrow();
        assertThat(ingress.getVni()).isEqualTo(4096);
        assertThat(ingress.getIpam().getConfigs(0).getSubnet()).isEqualTo("10.255.0.0/16");
        assertThat(ingress.getIpam().getConfigs(0).getGateway()).isEqualTo("10.255.0.1");
        assertThat(other.state()
                        .network("a-before-ingress")
                        .orElseThrow()
                        .getIpam()
                        .getConfigs(0)
                        .getSubnet())
                .isEqualTo("10.0.0.0/24");
    }

    @Test
    void networksTakeTheNextSubnetAndTheNextVni() {
        cluster.network("one");
        cluster.network("two");
        cluster.settle();
        cluster.removeNetwork("one");
        cluster.settle();
        cluster.network("three");
        cluster.settle();
        assertThat(network("two").getIpam().getConfigs(0).getSubnet()).isEqualTo("10.0.1.0/24");
        assertThat(network("three").getIpam().getConfigs(0).getSubnet())
                .as("reuse comes late")
                .isEqualTo("10.0.2.0/24");
        assertThat(network("three").getVni()).isEqualTo(4099);
    }

    @Test
    void afterTheLastVniComesTheFirstFreeOne() {
        int last = (1 << 24) - 1;
        cluster.replace(cluster.state().cluster().orElseThrow().toBuilder()
                .setVniCursor(last - 1)
                .build());
        cluster.network("one");
        cluster.settle();
        cluster.network("two");
        cluster.settle();
        assertThat(network("one").getVni()).isEqualTo(last);
        assertThat(network("two").getVni())
                .as("4096 belongs to the ingress network")
                .isEqualTo(4097);
    }

    @Test
    void aSubnetThatIsTakenIsRefusedWithTheReasonUntilItIsFree() {
        cluster.network("one");
        cluster.settle();
        cluster.put(withSubnet("two", "10.0.0.128/25"));
        cluster.settle();
        assertThat(network("two").getErr()).isEqualTo("subnet 10.0.0.128/25 overlaps with 10.0.0.0/24 of network one");
        assertThat(network("two").getVni()).isZero();
        cluster.create(Specs.on(Specs.replicated("web", 1), "two"));
        cluster.settle();
        assertThat(cluster.tasks("web").getFirst().getStatus().getErr())
                .isEqualTo("network two: subnet 10.0.0.128/25 overlaps with 10.0.0.0/24 of network one");
        cluster.removeNetwork("one");
        cluster.run(Duration.ofSeconds(2));
        assertThat(network("two").getErr()).isEmpty();
        assertThat(network("two").getIpam().getConfigs(0).getGateway()).isEqualTo("10.0.0.129");
        assertThat(cluster.tasks("web").getFirst().getStatus().getState()).isEqualTo(TaskState.TASK_RUNNING);
    }

    @Test
    void aServiceThatComesWithItsNetworkIsNeverInTrouble() {
        cluster.network("new");
        cluster.create(Specs.on(Specs.replicated("web", 2), "new"));
        cluster.create(Specs.on(Specs.replicated("idle", 0), "new"));
        cluster.always(() -> assertThat(cluster.state().services().values())
                .extracting(service -> ServiceHealth.of(cluster.state(), service, cluster.now())
                        .reason())
                .containsOnly(""));
        cluster.run(Duration.ofSeconds(2));

        assertThat(cluster.tasks("web"))
                .extracting(task -> task.getStatus().getState())
                .containsExactly(TaskState.TASK_RUNNING, TaskState.TASK_RUNNING);
        assertThat(cluster.service("idle").getEndpoint().getVirtualIpsList()).hasSize(1);
    }

    @Test
    void aServiceSaysWhyTheNetworkThatCameWithItHasNoSubnet() {
        cluster.network("one");
        cluster.settle();
        cluster.put(withSubnet("two", "10.0.0.128/25"));
        cluster.create(Specs.on(Specs.replicated("idle", 0), "two"));
        cluster.settle();
        assertThat(cluster.service("idle").getEndpoint().getErr()).contains("overlaps with 10.0.0.0/24");
    }

    @Test
    void givesServicesTasksAndNodesTheirAddresses() {
        cluster.network("front");
        cluster.settle();
        cluster.create(Specs.published(Specs.on(Specs.replicated("web", 2), "front"), 80, 8080));
        cluster.run(Duration.ofSeconds(2));
        var endpoint = cluster.service("web").getEndpoint();
        assertThat(endpoint.getVirtualIpsList())
                .extracting(VirtualIp::getNetworkId)
                .containsExactly("ingress", "front");
        assertThat(endpoint.getPorts(0).getPublishedPort()).isEqualTo(8080);
        assertThat(cluster.tasks("web"))
                .allSatisfy(task -> assertThat(task.getNetworksList())
                        .extracting(NetworkAttachment::getNetworkId)
                        .containsExactly("ingress", "front"));
        assertThat(cluster.state().nodes().values())
                .allSatisfy(node -> assertThat(node.getAttachmentsList())
                        .extracting(NetworkAttachment::getNetworkId)
                        .containsExactly("ingress", "front"));
        cluster.scale("web", 1);
        cluster.run(Duration.ofSeconds(5));
        var used = cluster.tasks("web").getFirst().getNodeId();
        assertThat(cluster.state().nodes().values())
                .allSatisfy(node -> assertThat(node.getAttachmentsCount())
                        .as("addresses of %s", node.getId())
                        .isEqualTo(node.getId().equals(used) ? 2 : 1));
    }

    @Test
    void roundRobinServicesHaveNoVirtualAddress() {
        cluster.network("front");
        cluster.settle();
        var spec = Specs.on(Specs.replicated("web", 1), "front");
        spec.getEndpointBuilder().setMode(EndpointSpec.Mode.DNSRR);
        cluster.create(spec);
        cluster.settle();
        assertThat(cluster.service("web").getEndpoint().getVirtualIpsList()).isEmpty();
        cluster.update("web", changed -> {
            changed.getEndpointBuilder().setMode(EndpointSpec.Mode.VIP);
            return changed;
        });
        cluster.settle();
        assertThat(cluster.service("web").getEndpoint().getVirtualIpsList()).hasSize(1);
    }

    @Test
    void exhaustionIsExplainedAndEndsWhenAddressesAreReleased() {
        cluster.put(withSubnet("tiny", "192.168.0.0/29"));
        cluster.settle();
        // Six addresses: gateway, virtual address, and one for each of two nodes leave two.
        cluster.create(Specs.on(Specs.replicated("web", 2), "tiny"));
        cluster.run(Duration.ofSeconds(2));
        cluster.create(Specs.on(Specs.replicated("more", 1), "tiny"));
        cluster.run(Duration.ofSeconds(2));
        assertThat(cluster.tasks("more").getFirst().getStatus())
                .satisfies(status -> assertThat(status.getErr())
                        .isEqualTo("no free address in network tiny (192.168.0.0/29): all 6 are in use;"
                                + " use a network with a larger subnet"))
                .satisfies(status -> assertThat(status.getState()).isEqualTo(TaskState.TASK_NEW));
        cluster.scale("web", 0);
        cluster.run(Duration.ofSeconds(5));
        assertThat(cluster.tasks("more").getFirst().getStatus().getState()).isEqualTo(TaskState.TASK_RUNNING);
        assertThat(cluster.tasks("more").getFirst().getStatus().getErr()).isEmpty();
    }

    @Test
    void asManyTasksRunAsFitBesideTheirNodes() {
        cluster.put(Specs.node("node3").build());
        cluster.put(withSubnet("tiny", "10.202.0.0/29"));
        cluster.settle();
        cluster.create(Specs.on(Specs.replicated("full", 6), "tiny"));
        cluster.run(Duration.ofMinutes(2));
        assertThat(running("full")).isEqualTo(2);
        assertThat(cluster.tasks("full"))
                .filteredOn(task -> task.getStatus().getState() == TaskState.TASK_NEW)
                .hasSize(4)
                .allSatisfy(task -> assertThat(task.getStatus().getErr())
                        .startsWith("no free address in network tiny (10.202.0.0/29): "));
        assertThat(state().networkUse("tiny").size()).as("with the virtual one").isEqualTo(5);
    }

    @Test
    void waitingForOneNetworkDoesNotAffectOthers() {
        cluster.put(withSubnet("tiny", "10.202.0.0/29"));
        cluster.settle();
        cluster.create(Specs.published(Specs.on(Specs.replicated("full", 6), "tiny"), 80, 8080));
        cluster.run(Duration.ofSeconds(10));
        var before = state().version();
        cluster.node("node1", node -> Specs.labelled(node, "any", "thing"));
        cluster.run(Duration.ofSeconds(10));
        assertThat(state().version()).as("nothing but the label changed").isEqualTo(before + 1);
    }

    @Test
    void aNodeThatJoinsAFullIngressNetworkGetsItsAddress() {
        var other = new Simulation(6);
        other.nodes(2);
        other.removeNetwork("ingress");
        other.settle();
        var ingress = withSubnet("mesh", "10.0.0.0/24").toBuilder();
        ingress.getSpecBuilder().setIngress(true);
        other.put(ingress.build());
        other.create(Specs.published(Specs.replicated("web", 300), 80, 8080));
        other.run(Duration.ofSeconds(5));
        other.put(Specs.node("late").build());
        other.settle();
        assertThat(other.state().node("late").orElseThrow().getAttachmentsList())
                .extracting(NetworkAttachment::getNetworkId)
                .containsExactly("mesh");
        assertThat(other.tasks("web"))
                .filteredOn(task -> task.getStatus().getState() == TaskState.TASK_RUNNING)
                .hasSizeGreaterThan(230);
    }

    /** The state that managers left when they gave all addresses to tasks. */
    @Test
    void aNodeWithoutAnAddressGetsNoTaskOfTheNetwork() {
        cluster.put(withSubnet("tiny", "10.202.0.0/29"));
        cluster.settle();
        cluster.create(Specs.on(Specs.replicated("full", 2), "tiny"));
        cluster.run(Duration.ofSeconds(3));
        cluster.put(Specs.node("node3").build());
        cluster.run(Duration.ofSeconds(3));
        cluster.update("full", spec -> Specs.image(spec, "v2"));
        cluster.run(Duration.ofMinutes(1));
        assertThat(running("full")).isEqualTo(2);
        assertThat(state().tasksByNode("node3")).isEmpty();
    }

    private long running(String service) {
        return cluster.tasks(service).stream()
                .filter(task -> task.getStatus().getState() == TaskState.TASK_RUNNING)
                .count();
    }

    private ClusterState state() {
        return cluster.state();
    }

    @Test
    void networksStayAwayFromTheHosts() {
        var other = new Simulation(5);
        var node = Specs.node("n1");
        node.getStatusBuilder().setAddress("10.0.17.4");
        other.put(node.build());
        other.network("front");
        other.settle();
        assertThat(List.of("ingress", "front"))
                .extracting(id -> other.state()
                        .network(id)
                        .orElseThrow()
                        .getIpam()
                        .getConfigs(0)
                        .getSubnet())
                .containsExactly("10.255.0.0/16", "10.1.0.0/24");
        assertThat(HostNetworks.conflict(other.state(), "10.0.16.0/20"))
                .contains("subnet 10.0.16.0/20 contains 10.0.17.4, the address of node n1");
        assertThat(HostNetworks.conflict(other.state(), "10.0.32.0/20")).isEmpty();
    }

    @Test
    void addressesAreNotLeakedHoweverOftenTasksComeAndGo() {
        cluster.put(withSubnet("small", "192.168.0.0/28"));
        cluster.settle();
        cluster.create(Specs.on(Specs.replicated("web", 3), "small"));
        for (int i = 0; i < 50; i++) {
            cluster.scale("web", i % 4);
            cluster.run(Duration.ofSeconds(3));
            assertThat(cluster.tasks("web"))
                    .hasSize(i % 4)
                    .allMatch(task -> task.getStatus().getState() == TaskState.TASK_RUNNING);
        }
    }

    @Test
    void networksOfOtherDriversAreNotOurs() {
        cluster.put(Network.newBuilder()
                .setId("host")
                .setSpec(NetworkSpec.newBuilder()
                        .setAnnotations(Annotations.newBuilder().setName("host"))
                        .setDriver(Driver.newBuilder().setName("host")))
                .build());
        cluster.create(Specs.on(Specs.replicated("web", 1), "host"));
        cluster.run(Duration.ofSeconds(2));
        assertThat(network("host").getVni()).isZero();
        assertThat(cluster.tasks("web"))
                .singleElement()
                .extracting(Task::getNetworksList)
                .isEqualTo(List.of(
                        NetworkAttachment.newBuilder().setNetworkId("host").build()));
    }

    private static Network withSubnet(String id, String subnet) {
        return Network.newBuilder()
                .setId(id)
                .setSpec(NetworkSpec.newBuilder()
                        .setAnnotations(Annotations.newBuilder().setName(id))
                        .setIpam(Ipam.newBuilder()
                                .addConfigs(IpamConfig.newBuilder().setSubnet(subnet))))
                .build();
    }
}
