package dev.muster.manager.state.index;

import dev.muster.api.NetworkAttachment;
import dev.muster.api.Node;
import dev.muster.api.network.Subnet;
import dev.muster.manager.state.collection.Index;
import dev.muster.manager.state.collection.PersistentMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The indexes of nodes. Immutable: {@link #with} gives the index of the next state.
 *
 * @param managers nodes that have a manager's status
 * @param byNetwork nodes that have an address in a network
 * @param byHostname nodes by the {@link #caseKey} of their hostnames
 * @param byAddress nodes by the address at which others reach them
 * @param byIp the same by number, for IPv4 addresses
 */
public record NodeIndex(
        PersistentMap<String, Node> managers,
        Index<String, Node> byNetwork,
        Index<String, Node> byHostname,
        Index<String, Node> byAddress,
        Index<Long, Node> byIp) {
    static final NodeIndex EMPTY = new NodeIndex(
            PersistentMap.ofTexts(),
            Index.ofTexts(),
            Index.ofTexts(),
            Index.ofTexts(),
            Index.rankedBy(Long::longValue));

    /** The index after a node was created ({@code before} null), changed, or deleted ({@code after} null). */
    NodeIndex with(String id, @Nullable Node before, @Nullable Node after) {
        return new NodeIndex(
                after != null && after.hasManagerStatus() ? managers.plus(id, after) : managers.minus(id),
                byNetwork.withAll(id, networks(before), networks(after), after),
                byHostname.with(id, hostname(before), hostname(after), after),
                byAddress.with(id, address(before), address(after), after),
                byIp.with(id, ip(before), ip(after), after));
    }

    public Optional<Node> firstIn(Subnet subnet) {
        return byIp.entries().subMap(subnet.first(), subnet.last() + 1).values().stream()
                .findFirst()
                .map(nodes -> nodes.get(nodes.firstKey()));
    }

    private static Set<String> networks(@Nullable Node node) {
        if (node == null || node.getAttachmentsCount() == 0) {
            return Set.of();
        }
        var networks = new TreeSet<String>();
        for (NetworkAttachment attachment : node.getAttachmentsList()) {
            if (!attachment.getAddress().isEmpty()) {
                networks.add(attachment.getNetworkId());
            }
        }
        return networks;
    }

    private static @Nullable String hostname(@Nullable Node node) {
        return node == null ? null : caseKey(node.getDescription().getHostname());
    }

    /**
     * A key that is the same for all names that {@link String#equalsIgnoreCase} treats as equal, as placement
     * constraints do.
     */
    public static String caseKey(String name) {
        return name.codePoints()
                .map(Character::toUpperCase)
                .map(Character::toLowerCase)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    private static @Nullable String address(@Nullable Node node) {
        return node == null ? null : node.getStatus().getAddress();
    }

    private static @Nullable Long ip(@Nullable Node node) {
        var address = address(node);
        return address == null || address.isEmpty()
                ? null
                : Subnet.address(address).orElse(null);
    }
}
