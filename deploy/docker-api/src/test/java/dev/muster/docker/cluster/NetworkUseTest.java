package dev.muster.docker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Network;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.Node;
import dev.muster.api.PortConfig;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.VirtualIp;
import java.util.List;
import org.junit.jupiter.api.Test;

class NetworkUseTest {
    private static final List<Node> NODES =
            List.of(node("n2", "b", "net"), node("n1", "a", "net"), node("n3", "c", "x"));

    private static Node node(String id, String hostname, String network) {
        var node = Node.newBuilder().setId(id).addAttachments(attachment(network, "10.0.1.9/24"));
        node.getDescriptionBuilder().setHostname(hostname);
        node.getStatusBuilder().setAddress("192.0.2." + id.substring(1));
        return node.build();
    }

    private static NetworkAttachment attachment(String network, String address) {
        return NetworkAttachment.newBuilder()
                .setNetworkId(network)
                .setAddress(address)
                .build();
    }

    private static NetworkUse use(boolean ingress) {
        var network = Network.newBuilder().setId("net");
        network.getSpecBuilder().setIngress(ingress);
        return new NetworkUse(network.build(), NODES);
    }

    private static Service service(String id, String name) {
        var service = Service.newBuilder().setId(id);
        service.getSpecBuilder().getAnnotationsBuilder().setName(name);
        service.getEndpointBuilder()
                .addVirtualIps(VirtualIp.newBuilder().setNetworkId("net").setAddress("10.0.1.2/24"))
                .addPorts(PortConfig.newBuilder().setTargetPort(80).setPublishedPort(8080));
        return service.build();
    }

    private static Task task(String id, String service, int slot, TaskState state, String network) {
        var task = Task.newBuilder()
                .setId(id)
                .setServiceId(service)
                .setSlot(slot)
                .setNodeId("n1")
                .addNetworks(attachment(network, "10.0.1.1" + slot + "/24"));
        task.getStatusBuilder().setState(state);
        return task.build();
    }

    @Test
    void peersAreTheNodesThatTakePart() {
        assertThat(use(false).addPeers(Json.object()).node()).hasToString("""
            {"Peers":[{"Name":"a","IP":"192.0.2.1"},{"Name":"b","IP":"192.0.2.2"}]}\
            """);
    }

    @Test
    void servicesAreThoseWithTasksThatRunInTheNetwork() {
        var services = List.of(service("s1", "web"), service("s2", "idle"));
        var tasks = List.of(
                task("t2", "s1", 2, TaskState.TASK_RUNNING, "net"),
                task("t1", "s1", 1, TaskState.TASK_RUNNING, "net"),
                task("t3", "s1", 3, TaskState.TASK_FAILED, "net"),
                task("t4", "s2", 1, TaskState.TASK_RUNNING, "other"));

        assertThat(use(false).addServices(Json.object(), services, tasks).node())
                .hasToString("""
                    {"Services":{"web":{"VIP":"10.0.1.2","Ports":[],"LocalLBIndex":0,"Tasks":[\
                    {"Name":"web.1.t1","EndpointID":"t1","EndpointIP":"10.0.1.11","Info":{"Host IP":"192.0.2.1"}},\
                    {"Name":"web.2.t2","EndpointID":"t2","EndpointIP":"10.0.1.12","Info":{"Host IP":"192.0.2.1"}}]}}}\
                    """);
        assertThat(use(true)
                        .addServices(Json.object(), services, tasks)
                        .node()
                        .at("/Services/web/Ports/0")
                        .asText())
                .isEqualTo("Target: 80, Publish: 8080");
    }
}
