package dev.muster.manager.state.settings;

import dev.muster.api.HostListener;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.PortConfig;
import dev.muster.api.PortProtocol;
import dev.muster.api.network.PortAddresses;
import java.net.InetAddress;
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

    /** The listeners of one host whose traffic this port would take. One that the host has not described may have any address. */
    public static List<HostListener> displaced(Node node, PortConfig port) {
        if (!ports(node, port.getProtocol()).contains(port.getPublishedPort())) {
            return List.of();
        }
        var described = node.getDescription().getListenersList().stream()
                .filter(one -> one.getProtocol() == port.getProtocol() && one.getPort() == port.getPublishedPort())
                .toList();
        if (described.isEmpty()) {
            return List.of(
                    HostListener.newBuilder().setPort(port.getPublishedPort()).build());
        }
        return described.stream()
                .filter(one -> port.getHostIp().isEmpty()
                        || one.getAddress().isEmpty()
                        || one.getAddress()
                                .equals(InetAddress.ofLiteral(port.getHostIp()).getHostAddress()))
                .toList();
    }

    /** For users, such as "dnsmasq at 127.0.0.1:53 on node-1". */
    public static String describe(Node node, HostListener listener) {
        var where = PortAddresses.prefix(
                PortConfig.newBuilder().setHostIp(listener.getAddress()).build());
        return (listener.getProcess().isEmpty() ? "a process" : listener.getProcess())
                + (where.isEmpty() ? "" : " at " + where + listener.getPort())
                + " on " + node.getDescription().getHostname();
    }
}
