package dev.muster.manager.allocator;

import dev.muster.api.Kind;
import dev.muster.api.Network;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.Node;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import dev.muster.manager.state.object.Slot;
import java.util.ArrayList;
import java.util.Set;
import java.util.TreeSet;

/**
 * Gives a node an address of its own in each network that it takes part in: the ingress network, and those of its tasks
 * that have not ended. It keeps the address while a task that has ended there is being replaced, because the next task
 * often comes back. Its stand-alone containers get their addresses too. Pure except for the addresses taken.
 */
final class NodeAllocation {
    private NodeAllocation() {}

    /**
     * @param node as it should be
     * @param exhausted whether a network had no address left for it or for one of its containers
     */
    record Result(Node node, boolean exhausted) {}

    /**
     * Nodes that need work although they were not disturbed: those without an ingress address, those in deleted
     * networks, those that lack a network of a touched task, and those that may have kept an address for a touched task.
     */
    static Set<String> outOfStep(ClusterState state, AddressBook addresses, Touched touched) {
        var ingress = addresses.ingress().map(Network::getId);
        boolean somewhereNoIngress = ingress.filter(
                        id -> state.networkUse(id).nodes() < state.nodes().size())
                .flatMap(addresses::pool)
                .filter(AddressPool::hasAddresses)
                .isPresent();
        var nodes = new TreeSet<String>();
        if (somewhereNoIngress) {
            nodes.addAll(state.nodes().keySet());
            nodes.removeAll(state.nodesIn(ingress.orElseThrow()).keySet());
        }
        for (var id : touched.ids(Kind.KIND_NETWORK)) {
            if (state.network(id).isEmpty()) {
                nodes.addAll(state.nodesIn(id).keySet());
            }
        }
        for (var id : touched.ids(Kind.KIND_TASK)) {
            state.task(id).filter(task -> isAheadOfItsNode(state, task)).ifPresent(task -> nodes.add(task.getNodeId()));
            state.task(id)
                    .flatMap(task -> state.task(task.getReplaces()))
                    .filter(earlier -> TaskStates.ended(earlier) && earlier.getNetworksCount() > 0)
                    .ifPresent(earlier -> nodes.add(earlier.getNodeId()));
        }
        return nodes;
    }

    private static boolean isAheadOfItsNode(ClusterState state, Task task) {
        return !task.getNodeId().isEmpty()
                && task.getNetworksList().stream()
                        .anyMatch(place -> !place.getAddress().isEmpty()
                                && !state.nodesIn(place.getNetworkId()).containsKey(task.getNodeId()));
    }

    static Result allocate(ClusterState state, AddressBook addresses, Node node) {
        var wanted = new TreeSet<String>();
        addresses.ingress().ifPresent(ingress -> wanted.add(ingress.getId()));
        for (var task : state.tasksByNode(node.getId()).values()) {
            if (!TaskStates.ended(task)) {
                task.getNetworksList().stream()
                        .map(NetworkAttachment::getNetworkId)
                        .filter(id ->
                                state.network(id).filter(AddressBook::isOverlay).isPresent())
                        .forEach(wanted::add);
            }
        }
        node.getContainersList()
                .forEach(container -> state.network(container.getPlace().getNetworkId())
                        .ifPresent(network -> wanted.add(network.getId())));
        var attachments = new ArrayList<NetworkAttachment>();
        for (var present : node.getAttachmentsList()) {
            if (wanted.remove(present.getNetworkId()) || mayReturn(state, node, present.getNetworkId())) {
                attachments.add(present);
            }
        }
        boolean exhausted = false;
        for (var networkId : wanted) {
            // A network without a subnet is waited for; its tasks have no address yet either.
            var pool = addresses.pool(networkId);
            var address = pool.flatMap(AddressPool::forNode);
            address.ifPresent(free -> attachments.add(NetworkAttachment.newBuilder()
                    .setNetworkId(networkId)
                    .setAddress(free)
                    .build()));
            exhausted |= pool.isPresent() && address.isEmpty();
        }
        var allocated = node.toBuilder().clearAttachments().addAllAttachments(attachments);
        for (var container : allocated.getContainersBuilderList()) {
            var place = container.getPlaceBuilder();
            if (place.getAddress().isEmpty()) {
                var pool = addresses.pool(place.getNetworkId());
                var fixed = container.getFixedAddress();
                var address = pool.flatMap(found -> fixed.isEmpty() ? found.forService() : found.fixed(fixed));
                address.ifPresent(place::setAddress);
                exhausted |= pool.isPresent() && address.isEmpty();
            }
        }
        return new Result(allocated.build(), exhausted);
    }

    /** Whether a task of the network has ended on the node, and the next one may be placed there in a moment. */
    private static boolean mayReturn(ClusterState state, Node node, String networkId) {
        return state.network(networkId).isPresent()
                && state.tasksByNode(node.getId()).values().stream()
                        .filter(task -> task.getNetworksList().stream()
                                .anyMatch(place -> place.getNetworkId().equals(networkId)))
                        .anyMatch(task -> isBeingReplaced(state, task));
    }

    /** A replacement that waits with an error does not count: it may be waiting for the node's address to be free. */
    private static boolean isBeingReplaced(ClusterState state, Task ended) {
        if (TaskStates.before(ended.getDesiredState(), TaskState.TASK_COMPLETE)) {
            return true;
        }

        return state.tasksBySlot(Slot.filed(ended)).stream()
                .anyMatch(next -> next.getReplaces().equals(ended.getId())
                        && TaskStates.active(next)
                        && !TaskStates.holds(next)
                        && next.getStatus().getErr().isEmpty());
    }
}
