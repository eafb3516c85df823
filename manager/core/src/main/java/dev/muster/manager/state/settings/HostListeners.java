package dev.muster.manager.state.settings;

import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.PortProtocol;
import java.util.Collection;
import java.util.List;

/**
 * The ports on which processes of ready hosts listen. A service that published such a port in the mesh would take over
 * that process's traffic, even ssh's. Pure.
 */
public final class HostListeners {
    private HostListeners() {}

    /** The ports of one host; none if it is not ready, since it is then unknown what runs there. */
    public static List<Integer> ports(Node node, PortProtocol protocol) {
        if (node.getStatus().getState() != NodeState.NODE_READY) {
            return List.of();
        }
        var host = node.getDescription();
        return protocol == PortProtocol.PROTOCOL_UDP ? host.getUdpPortsList() : host.getTcpPortsList();
    }

    /** The names of the hosts with a process at this port, in order. */
    public static List<String> at(Collection<Node> nodes, PortProtocol protocol, int port) {
        return nodes.stream()
                .filter(node -> ports(node, protocol).contains(port))
                .map(node -> node.getDescription().getHostname())
                .sorted()
                .toList();
    }
}
