package dev.muster.manager.node.dispatcher;

import dev.muster.api.Assignment;
import dev.muster.api.CanaryStatus;
import dev.muster.api.Listening;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.NetworkEndpoint;
import dev.muster.api.NetworkPeer;
import dev.muster.api.NetworkService;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TunnelKey;
import dev.muster.api.label.CanarySpec;
import dev.muster.api.network.NetworkFeatures;
import dev.muster.api.network.PortAddresses;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.index.NetworkUse;
import dev.muster.manager.state.object.ObjectKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The items that describe a network, the same for every node in it: which other nodes take part, where its tasks
 * are, and which services it has. Pure.
 */
final class NetworkItems {
    private static final String STACK_LABEL = "com.docker.stack.namespace";

    private NetworkItems() {}

    /** The whole table of a network. */
    static SortedMap<ItemKey, Assignment> table(ClusterState state, String networkId) {
        var items = peers(state, networkId);
        for (var nodeId : state.nodesIn(networkId).keySet()) {
            items.putAll(containers(state, networkId, nodeId));
        }
        for (var taskId : state.tasksByNetwork(networkId).keySet()) {
            endpoint(state, networkId, taskId).ifPresent(item -> items.put(ItemKey.endpoint(networkId, taskId), item));
        }
        boolean ingress = isIngress(state, networkId);
        var services = ingress ? state.services() : state.servicesUsing(ObjectKey.network(networkId));
        for (var serviceId : services.keySet()) {
            service(state, networkId, serviceId)
                    .ifPresent(item -> items.put(ItemKey.service(networkId, serviceId), item));
        }
        return items;
    }

    static SortedMap<ItemKey, Assignment> peers(ClusterState state, String networkId) {
        var items = new TreeMap<ItemKey, Assignment>();
        for (var nodeId : state.nodesIn(networkId).keySet()) {
            peer(state, networkId, nodeId).ifPresent(item -> items.put(ItemKey.peer(networkId, nodeId), item));
        }
        return items;
    }

    /** A node that has an address in the network and says where it is reached. */
    static Optional<Assignment> peer(ClusterState state, String networkId, String nodeId) {
        var node = state.node(nodeId).orElse(Node.getDefaultInstance());
        var attachment = attachment(node.getAttachmentsList(), networkId);
        if (node.getStatus().getAddress().isEmpty() || attachment.isEmpty()) {
            return Optional.empty();
        }
        var keys = tunnelKeys(state, networkId, node);
        boolean ingress = isIngress(state, networkId);
        var peer = NetworkPeer.newBuilder()
                .setNetworkId(networkId)
                .setNodeId(nodeId)
                .setUnderlayAddress(node.getStatus().getAddress())
                .setIpv6Ports(ingress && node.getDescription().getNetwork().getIpv6Ports())
                .addAllTunnelKeys(keys)
                .setDown(node.getStatus().getState() == NodeState.NODE_DOWN && (ingress || !keys.isEmpty()))
                .setAddress(attachment.get().getAddress());
        return Optional.of(Assignment.newBuilder().setPeer(peer).build());
    }

    private static List<TunnelKey> tunnelKeys(ClusterState state, String networkId, Node node) {
        return state.network(networkId)
                .filter(network -> NetworkFeatures.encrypted(network.getSpec()))
                .map(_ -> node.getDescription().getNetwork().getTunnelKeysList())
                .orElse(List.of());
    }

    /**
     * A task with an address in the network, from the time it has a node until it has ended. The ingress network has
     * many nodes and no names, so it lists a task only while it runs, and without them.
     */
    static Optional<Assignment> endpoint(ClusterState state, String networkId, String taskId) {
        var task = state.task(taskId)
                .filter(found -> !TaskStates.ended(found) && !found.getNodeId().isEmpty());
        if (task.isEmpty()) {
            return Optional.empty();
        }
        var attachment = attachment(task.get().getNetworksList(), networkId);
        var node = state.node(task.get().getNodeId());
        boolean ingress = isIngress(state, networkId);
        if (attachment.isEmpty()
                || node.isEmpty()
                || (ingress && !task.get().hasFence() && task.get().getStatus().getState() != TaskState.TASK_RUNNING)) {
            return Optional.empty();
        }
        if (task.get().hasFence()) {
            // It has no underlay address, so nothing is sent there.
            return Optional.of(Assignment.newBuilder()
                    .setEndpoint(NetworkEndpoint.newBuilder()
                            .setNetworkId(networkId)
                            .setTaskId(taskId)
                            .setAddress(attachment.get().getAddress())
                            .setFenced(true))
                    .build());
        }
        var endpoint = clients(state, task.get(), node.get())
                .setNetworkId(networkId)
                .setTaskId(taskId)
                .setServiceId(task.get().getServiceId())
                .setNodeId(task.get().getNodeId())
                .setUnderlayAddress(node.get().getStatus().getAddress())
                .setAddress(attachment.get().getAddress())
                .addAllNames(
                        ingress || task.get().getPurpose() == Task.Purpose.PRE_START
                                ? List.of()
                                : names(state, task.get(), state.revision(task.get())));
        return Optional.of(Assignment.newBuilder().setEndpoint(endpoint).build());
    }

    /** The stand-alone containers of a node that have addresses in the network. */
    static SortedMap<ItemKey, Assignment> containers(ClusterState state, String networkId, String nodeId) {
        var items = new TreeMap<ItemKey, Assignment>();
        var node = state.nodesIn(networkId).getOrDefault(nodeId, Node.getDefaultInstance());
        for (var container : node.getContainersList()) {
            var place = container.getPlace();
            if (place.getNetworkId().equals(networkId) && !place.getAddress().isEmpty()) {
                var id = ContainerClaims.endpointId(nodeId, container);
                var endpoint = NetworkEndpoint.newBuilder()
                        .setNetworkId(networkId)
                        .setTaskId(id)
                        .setNodeId(nodeId)
                        .setUnderlayAddress(node.getStatus().getAddress())
                        .setAddress(place.getAddress())
                        .setServing(node.getStatus().getState() != NodeState.NODE_DOWN)
                        .addAllNames(place.getAliasesList());
                items.put(
                        ItemKey.endpoint(networkId, id),
                        Assignment.newBuilder().setEndpoint(endpoint).build());
            }
        }
        return items;
    }

    /** A service of the network; one that is being removed has given up its names and its ports. */
    static Optional<Assignment> service(ClusterState state, String networkId, String serviceId) {
        var service =
                state.service(serviceId).filter(found -> !found.getPendingDelete() || !isIngress(state, networkId));
        if (service.isEmpty() || !takesPart(state, service.get(), networkId)) {
            return Optional.empty();
        }
        var spec = service.get().getSpec();
        var item = NetworkService.newBuilder()
                .setNetworkId(networkId)
                .setServiceId(serviceId)
                .setName(spec.getAnnotations().getName())
                .setCanaryNames(service.get().hasCanary() || CanarySpec.LABEL.isIn(spec))
                .setStack(spec.getAnnotations().getLabelsOrDefault(STACK_LABEL, ""));
        for (var config : spec.getTask().getNetworksList()) {
            if (config.getTarget().equals(networkId)) {
                item.addAllAliases(config.getAliasesList());
            }
        }
        for (var address : service.get().getEndpoint().getVirtualIpsList()) {
            if (address.getNetworkId().equals(networkId)) {
                item.setVirtualIp(NetworkUse.bare(address.getAddress()));
            }
        }
        if (service.get().getPendingDelete()) {
            item.addFormerNames(item.getName()).addAllFormerNames(item.getAliasesList());
            item.setName(serviceId).clearAliases().clearCanaryNames();
        }
        if (isIngress(state, networkId) && !service.get().getPortsHeld()) {
            for (var port : service.get().getEndpoint().getPortsList()) {
                if (PortAddresses.isIngress(port)) {
                    var _ = port.getHostIp().isEmpty() ? item.addPorts(port) : item.addAddressedPorts(port);
                }
            }
        }
        return Optional.of(Assignment.newBuilder().setService(item).build());
    }

    private static boolean takesPart(ClusterState state, Service service, String networkId) {
        if (isIngress(state, networkId)) {
            // No spec names the ingress network: a service that publishes a port has an address in it.
            return service.getEndpoint().getVirtualIpsList().stream()
                    .anyMatch(address -> address.getNetworkId().equals(networkId));
        }
        return service.getSpec().getTask().getNetworksList().stream()
                .anyMatch(config -> config.getTarget().equals(networkId));
    }

    /** The networks whose tables a service may be in. */
    static Set<String> networks(Service service) {
        var networks = new TreeSet<String>();
        service.getSpec().getTask().getNetworksList().forEach(config -> networks.add(config.getTarget()));
        service.getEndpoint().getVirtualIpsList().forEach(address -> networks.add(address.getNetworkId()));
        return networks;
    }

    /** The networks in which a node has an address. */
    static Set<String> networks(ClusterState state, String nodeId) {
        return networks(state.node(nodeId).map(Node::getAttachmentsList).orElse(List.of()));
    }

    /** The networks in which a task or node has an address. */
    static Set<String> networks(List<NetworkAttachment> attachments) {
        var networks = new TreeSet<String>();
        for (var attachment : attachments) {
            if (!attachment.getAddress().isEmpty()) {
                networks.add(attachment.getNetworkId());
            }
        }
        return networks;
    }

    /**
     * Which clients are to be sent to the task. The desired state of a job's task is COMPLETE from its creation, so
     * only later states mean stop. A node that is merely unknown still serves: a new leader has not heard from it yet.
     */
    private static NetworkEndpoint.Builder clients(ClusterState state, Task task, Node node) {
        var trial = trial(state, task);
        boolean running = is(TaskState.TASK_RUNNING, task, node) && !TaskStates.unhealthy(task);
        // From just before the start of its container until it is healthy, and again while it is unhealthy.
        boolean starting =
                is(TaskState.TASK_STARTING, task, node) || (is(TaskState.TASK_RUNNING, task, node) && !running);
        var endpoint = NetworkEndpoint.newBuilder();
        if (TaskStates.stopRequested(task) || (task.getPurpose() != Task.Purpose.REPLICA && trial.isEmpty())) {
            return endpoint.setStopping(running || starting);
        }
        if (node.getStatus().getState() == NodeState.NODE_DOWN && task.getPurpose() == Task.Purpose.REPLICA) {
            // Unless it can run nowhere else, it is told to stop in a moment.
            boolean ran = task.getStatus().getState() == TaskState.TASK_RUNNING && !TaskStates.unhealthy(task);
            return endpoint.setServing(ran).setLastResort(ran).setNodeDown(ran);
        }
        endpoint.setLastResort(running && task.getStatus().getListening() != Listening.LISTENING_OPEN);
        if (trial.isPresent() && (running || starting)) {
            var canary =
                    endpoint.getCanaryBuilder().setRun(trial.get().getRun()).setServing(running);
            if (trial.get().hasTrafficPercent()) {
                canary.setTrafficPercent(trial.get().getTrafficPercent());
                return endpoint;
            }
        }
        return endpoint.setServing(running).setStarting(starting);
    }

    /** The trial of a canary. Empty as soon as it was rolled back or a newer one has begun. */
    private static Optional<CanaryStatus> trial(ClusterState state, Task task) {
        return task.getPurpose() != Task.Purpose.CANARY
                ? Optional.empty()
                : state.service(task.getServiceId())
                        .filter(Service::hasCanary)
                        .map(Service::getCanary)
                        .filter(trial -> task.getRevision() >= trial.getRun());
    }

    private static boolean is(TaskState observed, Task task, Node node) {
        return task.getStatus().getState() == observed && node.getStatus().getState() != NodeState.NODE_DOWN;
    }

    /** Names of this task alone: its container's, and its hostname as soon as that is known. */
    private static List<String> names(ClusterState state, Task task, ServiceRevision revision) {
        var names = new ArrayList<String>();
        var position = task.getSlot() == 0 ? task.getNodeId() : Long.toUnsignedString(task.getSlot());
        names.add(task.getServiceName() + "." + position + "." + task.getId());
        var hostname = hostname(state, task, revision);
        if (!hostname.isEmpty()) {
            names.add(hostname);
        }
        return names;
    }

    /**
     * The task's node fills in the default hostname and templates. Its report is used only once the task starts: the
     * endpoint changes then anyway, and each change is sent to every node of the network.
     */
    private static String hostname(ClusterState state, Task task, ServiceRevision revision) {
        var written = revision.getTask().getContainer().getHostname();
        if (!written.isEmpty() && !hasNodesFillInNames(revision)) {
            return written;
        }
        var reported = task.getStatus().getContainer().getHostname();
        boolean allowed = (!written.isEmpty() && reported.equals(task.getServiceName()))
                || NodeClaims.isContainersName(state, reported, !written.isEmpty());
        return allowed && TaskStates.reached(task, TaskState.TASK_STARTING) ? reported : "";
    }

    /** Whether the hostname is a template. */
    static boolean hasNodesFillInNames(ServiceRevision revision) {
        return revision.getTask().getContainer().getHostname().contains("{{");
    }

    static boolean isIngress(ClusterState state, String networkId) {
        return state.network(networkId)
                .filter(network -> network.getSpec().getIngress())
                .isPresent();
    }

    private static Optional<NetworkAttachment> attachment(List<NetworkAttachment> attachments, String networkId) {
        return attachments.stream()
                .filter(attachment -> attachment.getNetworkId().equals(networkId)
                        && !attachment.getAddress().isEmpty())
                .findFirst();
    }
}
