package dev.muster.manager.state.index;

import com.google.protobuf.Message;
import dev.muster.api.ContainerAttachment;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.Node;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.VirtualIp;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.state.collection.PersistentMap;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Which addresses are in use, by network: the allocator need not look at every object that has an address. Immutable:
 * {@link #with} gives the index of the next state.
 */
public record AddressIndex(PersistentMap<String, NetworkUse> networks) {
    static final AddressIndex EMPTY = new AddressIndex(PersistentMap.ofTexts());

    /** The kinds of objects that can have an address. */
    enum Holder {
        SERVICE,
        NODE,
        /** A stand-alone container. */
        CONTAINER,
        /** A task that waits for a node. */
        UNPLACED_TASK,
        PLACED_TASK,
        /** A task that has ended; its addresses are free. */
        ENDED_TASK
    }

    public NetworkUse of(String networkId) {
        return networks.getOrDefault(networkId, NetworkUse.NONE);
    }

    /** The index after an object was created, changed or deleted. */
    AddressIndex with(@Nullable Message before, @Nullable Message after) {
        return switch (after == null ? before : after) {
            case Service _ ->
                with(
                        before instanceof Service service
                                ? service.getEndpoint().getVirtualIpsList()
                                : List.of(),
                        Holder.SERVICE,
                        after instanceof Service service ? service.getEndpoint().getVirtualIpsList() : List.of(),
                        Holder.SERVICE,
                        VirtualIp::getNetworkId,
                        VirtualIp::getAddress);
            case Node _ ->
                attachments(
                                before instanceof Node node ? node.getAttachmentsList() : List.of(),
                                Holder.NODE,
                                after instanceof Node node ? node.getAttachmentsList() : List.of(),
                                Holder.NODE)
                        .attachments(attachments(before), Holder.CONTAINER, attachments(after), Holder.CONTAINER);
            case Task _ ->
                attachments(
                        before instanceof Task task ? task.getNetworksList() : List.of(),
                        before instanceof Task task ? holder(task) : Holder.ENDED_TASK,
                        after instanceof Task task ? task.getNetworksList() : List.of(),
                        after instanceof Task task ? holder(task) : Holder.ENDED_TASK);
            case null, default -> this;
        };
    }

    private static Holder holder(Task task) {
        if (TaskStates.ended(task)) {
            return Holder.ENDED_TASK;
        }
        return TaskStates.holds(task) ? Holder.PLACED_TASK : Holder.UNPLACED_TASK;
    }

    private AddressIndex attachments(
            List<NetworkAttachment> before, Holder was, List<NetworkAttachment> after, Holder is) {
        return with(before, was, after, is, NetworkAttachment::getNetworkId, NetworkAttachment::getAddress);
    }

    private <T> AddressIndex with(
            List<T> before,
            Holder was,
            List<T> after,
            Holder is,
            Function<T, String> network,
            Function<T, String> address) {
        boolean same = before.equals(after);
        if (same && (was == is || after.isEmpty())) {
            return this;
        }
        var changed = networks;
        if (same && was != Holder.ENDED_TASK && is != Holder.ENDED_TASK) {
            for (var one : after) {
                changed = address.apply(one).isEmpty() ? changed : handOver(changed, network.apply(one), was, is);
            }
            return new AddressIndex(changed);
        }
        for (var one : was == Holder.ENDED_TASK ? List.<T>of() : before) {
            changed = change(changed, network.apply(one), address.apply(one), was, -1);
        }
        for (var one : is == Holder.ENDED_TASK ? List.<T>of() : after) {
            changed = change(changed, network.apply(one), address.apply(one), is, 1);
        }
        return new AddressIndex(changed);
    }

    private static PersistentMap<String, NetworkUse> handOver(
            PersistentMap<String, NetworkUse> networks, String networkId, Holder was, Holder is) {
        return networks.plus(
                networkId, networks.getOrDefault(networkId, NetworkUse.NONE).handOver(was, is));
    }

    private static PersistentMap<String, NetworkUse> change(
            PersistentMap<String, NetworkUse> networks, String networkId, String address, Holder holder, int by) {
        // A network that is local to each node has no addresses to allocate.
        if (address.isEmpty()) {
            return networks;
        }
        var use = networks.getOrDefault(networkId, NetworkUse.NONE).change(address, holder, by);
        return use.isNone() ? networks.minus(networkId) : networks.plus(networkId, use);
    }

    /** The attachments of a node's containers; none if the object is not a node. */
    public static List<NetworkAttachment> attachments(@Nullable Message object) {
        return object instanceof Node node && node.getContainersCount() > 0
                ? node.getContainersList().stream()
                        .map(ContainerAttachment::getPlace)
                        .toList()
                : List.of();
    }
}
