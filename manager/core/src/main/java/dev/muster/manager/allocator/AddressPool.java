package dev.muster.manager.allocator;

import dev.muster.api.Network;
import dev.muster.api.network.Subnet;
import dev.muster.manager.service.placement.AddressSpace;
import dev.muster.manager.state.index.NetworkUse;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Allocates the addresses of one network in order, starting after the last one allocated and wrapping around, so that a
 * released address is reused late. Nodes come first: a task cannot run unless its node has an address in the network,
 * so services and tasks get none of the addresses that nodes will need. Mutable, for one pass.
 */
final class AddressPool {
    /** A sixteenth of all addresses is reserved for nodes that join. */
    private static final int NODE_SHARE = 16;

    private final Network network;
    private final AddressSpace space;
    private final NetworkUse use;
    private final int clusterNodes;
    private final Map<Long, Long> cursorBefore = new HashMap<>();
    private long cursor;
    private long free;
    private int nodes;
    private int unplaced;

    /**
     * @param use the network's current address usage
     * @param clusterNodes how many nodes there are
     */
    AddressPool(Network network, NetworkUse use, int clusterNodes) {
        this.network = network;
        this.space = new AddressSpace(network);
        this.use = use;
        this.clusterNodes = clusterNodes;
        this.cursor = Subnet.address(network.getAddressCursor()).orElse(-1L);
        this.free = space.free(use);
        this.nodes = use.nodes();
        this.unplaced = use.unplaced();
    }

    Network network() {
        return network;
    }

    /** Whether any address is free. */
    boolean hasAddresses() {
        return free > 0;
    }

    /** The next free address with its prefix length, for a node; empty if there is none. */
    Optional<String> forNode() {
        var address = next();
        nodes += address.isPresent() ? 1 : 0;
        return address;
    }

    /** The next address for a service or a stand-alone container; empty if only those reserved for nodes are left. */
    Optional<String> forService() {
        return free > keptForNodes(unplaced) ? next() : Optional.empty();
    }

    /** The address that a stand-alone container asks for, with its prefix length; empty while it is in use. */
    Optional<String> fixed(String wanted) {
        long address = Subnet.address(wanted).orElse(-1L);
        if (use.uses(wanted) || cursorBefore.putIfAbsent(address, cursor) != null) {
            return Optional.empty();
        }
        free -= space.spans().stream().anyMatch(span -> span.contains(address)) ? 1 : 0;
        return space.withPrefix(address);
    }

    /** The next address for a task that has no node yet; empty if only those reserved for nodes are left. */
    Optional<String> forTask() {
        if (free <= keptForNodes(unplaced + 1)) {
            return Optional.empty();
        }
        unplaced++;
        return next();
    }

    /** Takes an address back that was given to a service or task in this pass and not used. */
    void release(String address, boolean ofTask) {
        long number = Subnet.address(address).orElse(-1L);
        var before = cursorBefore.remove(number);
        if (before == null) {
            return;
        }
        free++;
        unplaced -= ofTask ? 1 : 0;
        if (cursor == number) {
            // Restore the cursor: a moved cursor is a change, and each change triggers another attempt.
            cursor = before;
        }
    }

    /**
     * Every node takes part in the ingress network. In other networks only nodes with a task do: at worst one more node
     * per task.
     */
    private long keptForNodes(int unplacedTasks) {
        int missing = Math.max(0, clusterNodes - nodes);
        int soon = network.getSpec().getIngress() ? missing : Math.min(missing, unplacedTasks);
        return Math.max(soon, space.size() / NODE_SHARE - nodes);
    }

    private Optional<String> next() {
        if (free <= 0) {
            return Optional.empty();
        }
        var spans = space.spans();
        int start = space.indexOf(Optional.of(cursor));
        // The cursor's span is visited twice: first the part after the cursor, and last the part before it.
        for (int step = 0; step <= spans.size() && !spans.isEmpty(); step++) {
            var span = spans.get((start + step) % spans.size());
            long from = step == 0 && span.contains(cursor) ? cursor + 1 : span.first();
            for (long address = from; address <= span.last(); address++) {
                var text = Subnet.text(address);
                if (!space.isReserved(address) && !use.uses(text) && !cursorBefore.containsKey(address)) {
                    cursorBefore.put(address, cursor);
                    cursor = address;
                    free--;
                    return Optional.of(text + "/" + span.subnet().prefixBits());
                }
            }
        }
        free = 0;
        return Optional.empty();
    }

    /** The new position of the cursor, if addresses were allocated. */
    Optional<String> movedCursor() {
        return cursor == Subnet.address(network.getAddressCursor()).orElse(-1L)
                ? Optional.empty()
                : Optional.of(Subnet.text(cursor));
    }

    /**
     * Why there is no address, for users. The text stays the same while the cause lasts, because it is stored with
     * every waiting task.
     */
    String exhaustion() {
        return "no free address in network " + space + ": "
                + (free <= 0 ? "all " + space.size() + " are in use" : "the last ones are reserved for the nodes")
                + "; use a network with a larger subnet";
    }
}
