package dev.muster.docker.cluster;

import static dev.muster.manager.state.index.NetworkUse.bare;

import dev.muster.api.Names;
import dev.muster.api.Network;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.Node;
import dev.muster.api.PortConfig;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.network.PortAddresses;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Lists the members of a network in Docker's form: the nodes and, for a verbose request, each service with its address
 * and its running tasks. Pure.
 */
record NetworkUse(Network network, List<Node> nodes) {

    /** The hosts that packets of this network travel between. */
    Json addPeers(Json json) {
        return json.some(
                "Peers",
                nodes.stream()
                        .filter(node -> address(node.getAttachmentsList()).isPresent())
                        .sorted(Comparator.comparing(
                                node -> node.getDescription().getHostname()))
                        .toList(),
                node -> Json.object()
                        .put("Name", node.getDescription().getHostname())
                        .put("IP", node.getStatus().getAddress()));
    }

    Json addServices(Json json, List<Service> services, List<Task> tasks) {
        var byService = tasks.stream()
                .filter(task -> task.getStatus().getState() == TaskState.TASK_RUNNING)
                .filter(task -> address(task.getNetworksList()).isPresent())
                .sorted(Comparator.comparingLong(Task::getSlot).thenComparing(Task::getId))
                .collect(Collectors.groupingBy(Task::getServiceId));
        var hosts = nodes.stream()
                .collect(Collectors.toMap(Node::getId, node -> node.getStatus().getAddress()));
        Json used = Json.object();
        services.stream()
                .filter(service -> byService.containsKey(service.getId()))
                .sorted(Comparator.comparing(Names::of))
                .forEach(service -> used.put(
                        Names.of(service),
                        service(
                                service,
                                byService.getOrDefault(service.getId(), List.of()),
                                task -> hosts.getOrDefault(task.getNodeId(), ""))));
        return json.put("Services", used);
    }

    private Json service(Service service, List<Task> tasks, Function<Task, String> host) {
        var virtual = service.getEndpoint().getVirtualIpsList().stream()
                .filter(ip -> ip.getNetworkId().equals(network.getId()))
                .map(ip -> bare(ip.getAddress()))
                .findFirst();
        // Published ports lead into the routing mesh's network, and to no other.
        var ports = network.getSpec().getIngress()
                ? service.getEndpoint().getPortsList().stream()
                        .filter(PortAddresses::isIngress)
                        .map(NetworkUse::port)
                        .toList()
                : List.<String>of();
        return Json.object()
                .put("VIP", virtual.orElse(""))
                .put("Ports", Json.texts(ports))
                .put("LocalLBIndex", 0)
                .put(
                        "Tasks",
                        Json.array(
                                tasks,
                                task -> Json.object()
                                        .put("Name", taskName(service, task))
                                        .put("EndpointID", task.getId())
                                        .put(
                                                "EndpointIP",
                                                address(task.getNetworksList()).orElse(""))
                                        .put("Info", Json.object().put("Host IP", host.apply(task)))));
    }

    private static String taskName(Service service, Task task) {
        var place = task.getSlot() == 0 ? task.getNodeId() : Long.toUnsignedString(task.getSlot());
        return Names.of(service) + "." + place + "." + task.getId();
    }

    private static String port(PortConfig port) {
        return "Target: " + port.getTargetPort() + ", Publish: " + port.getPublishedPort();
    }

    private Optional<String> address(List<NetworkAttachment> attachments) {
        return attachments.stream()
                .filter(attachment -> attachment.getNetworkId().equals(network.getId()))
                .map(attachment -> bare(attachment.getAddress()))
                .findFirst();
    }
}
