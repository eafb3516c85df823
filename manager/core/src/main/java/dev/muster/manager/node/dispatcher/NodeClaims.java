package dev.muster.manager.node.dispatcher;

import dev.muster.api.Node;
import dev.muster.api.NodeDescription;
import dev.muster.api.NodeState;
import dev.muster.api.TunnelKey;
import dev.muster.api.text.LetterCase;
import dev.muster.manager.state.ClusterState;
import java.net.InetAddress;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Limits how far a node's claims are trusted. A compromised worker may lie about itself, but must not take the place of
 * another node or of a service that way. Pure.
 */
final class NodeClaims {
    /** Several hundred times the size of a normal description. */
    private static final int DESCRIPTION_LIMIT_BYTES = 64 * 1024;

    private static final int MAX_KEYS = 2;
    private static final int MAX_CERTIFICATE_FILES = 8;

    /** Certificates end with the year 9999 at the latest. */
    private static final long MAX_SECONDS =
            Instant.parse("9999-12-31T23:59:59Z").getEpochSecond();

    /** The state also keeps the boots of clones. */
    private static final int MAX_BOOT_LENGTH = 64;

    /** The default hostname: the beginning of the container's id. */
    private static final Pattern SHORT_ID = Pattern.compile("[0-9a-f]{12}");

    private static final Pattern HOSTNAME = Pattern.compile("[a-zA-Z0-9]([a-zA-Z0-9_.-]{0,62}[a-zA-Z0-9])?");

    private NodeClaims() {}

    /** Refuses a description that is larger than any honest one: every manager keeps it in memory. */
    static void requireSizeLimit(String nodeId, NodeDescription reported) {
        if (reported.getBoot().length() > MAX_BOOT_LENGTH) {
            throw DispatcherStatus.invalid("the boot token of node " + nodeId + " is too long");
        }
        var files = reported.getCertificateFilesMap();
        var dates = Stream.concat(
                Stream.of(reported.getCertificateIssuedAt(), reported.getCertificateExpiresAt()),
                files.values().stream().flatMap(file -> Stream.of(file.getIssuedAt(), file.getExpiresAt())));
        if (files.size() > MAX_CERTIFICATE_FILES
                || dates.anyMatch(date -> date.getSeconds() < -MAX_SECONDS || date.getSeconds() > MAX_SECONDS)) {
            throw DispatcherStatus.invalid("node " + nodeId + " describes too many certificates, or impossible dates");
        }
        if (reported.getSerializedSize() > DESCRIPTION_LIMIT_BYTES) {
            throw DispatcherStatus.invalid("node " + nodeId + " sent a description of " + reported.getSerializedSize()
                    + " bytes: at most " + DESCRIPTION_LIMIT_BYTES + " are allowed");
        }
    }

    /**
     * The description to store. A host may be renamed, but not to what another node is called: services may be bound to
     * that name, and their secrets would follow. It cannot drop its name either, because a first name may be any.
     */
    static NodeDescription description(ClusterState state, Node node, NodeDescription reported) {
        var before = node.getDescription().getHostname();
        var name = reported.getHostname();
        boolean renamed = !before.isEmpty() && !before.equalsIgnoreCase(name);
        boolean refused = renamed
                && (name.isEmpty()
                        || state.nodesCalled(name).keySet().stream().anyMatch(other -> !other.equals(node.getId())));
        var named = refused ? reported.toBuilder().setHostname(before).build() : reported;
        return withOwnKeys(state, node, withLink(node, named));
    }

    /** A node keeps its link and its subnets while it names no link, as it may while its daemon or its VPN starts. */
    private static NodeDescription withLink(Node node, NodeDescription reported) {
        var known = node.getDescription().getNetwork();
        if (reported.getNetwork().getLinkMtu() != 0 || known.getLinkMtu() == 0) {
            return reported;
        }
        var network = reported.getNetwork().toBuilder().setLinkMtu(known.getLinkMtu());
        return reported.toBuilder()
                .setNetwork(network.clearSubnets().addAllSubnets(known.getSubnetsList()))
                .build();
    }

    /**
     * A node keeps its tunnel keys if it names none, as it may while its daemon starts. It keeps them too if it names a
     * key of another node, whose tunnels would break.
     */
    private static NodeDescription withOwnKeys(ClusterState state, Node node, NodeDescription reported) {
        var known = node.getDescription().getNetwork().getTunnelKeysList();
        var named = reported.getNetwork().getTunnelKeysList();
        if (named.equals(known) || (!named.isEmpty() && named.size() <= MAX_KEYS && !othersHave(state, node, named))) {
            return reported;
        }
        return reported.toBuilder()
                .setNetwork(reported.getNetwork().toBuilder().clearTunnelKeys().addAllTunnelKeys(known))
                .build();
    }

    private static boolean othersHave(ClusterState state, Node node, List<TunnelKey> keys) {
        var wanted = keys.stream().map(TunnelKey::getPublicKey).toList();
        return state.nodes().values().stream()
                .filter(other -> !other.getId().equals(node.getId())
                        && !other.getStatus()
                                .getAddress()
                                .equals(node.getStatus().getAddress()))
                .flatMap(other -> other.getDescription().getNetwork().getTunnelKeysList().stream())
                .map(TunnelKey::getPublicKey)
                .anyMatch(wanted::contains);
    }

    /**
     * The address that other nodes send the node's packets to.
     *
     * @param reported the address that the node reports; empty to use the one that it is seen at
     * @param seen where its connection comes from
     */
    static String dataPathAddress(ClusterState state, String nodeId, String reported, String seen) {
        if (reported.isEmpty() || reported.equals(seen)) {
            return seen;
        }
        try {
            InetAddress.ofLiteral(reported);
        } catch (IllegalArgumentException e) {
            throw DispatcherStatus.invalid("the data path address of node " + nodeId + " is not an IP address");
        }
        state.nodesAt(reported).values().stream()
                .filter(other ->
                        !other.getId().equals(nodeId) && other.getStatus().getState() == NodeState.NODE_READY)
                .findFirst()
                .ifPresent(other -> {
                    throw DispatcherStatus.invalid("the data path address " + reported + " of node " + nodeId
                            + " is already used by node " + other.getId() + ": specify another one with"
                            + " --data-path-addr");
                });
        return reported;
    }

    /**
     * Whether a container's hostname, which its node has filled in, may be a name in networks: it must not be a
     * service's name.
     */
    static boolean isContainersName(ClusterState state, String reported, boolean templated) {
        return SHORT_ID.matcher(reported).matches()
                || (templated
                        && HOSTNAME.matcher(reported).matches()
                        && state.serviceNamed(LetterCase.lower(reported)).isEmpty());
    }
}
