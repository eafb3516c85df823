package dev.muster.manager.control.service;

import dev.muster.api.EndpointSpec;
import dev.muster.api.Node;
import dev.muster.api.PortConfig;
import dev.muster.api.PortProtocol;
import dev.muster.api.PublishMode;
import dev.muster.api.Service;
import dev.muster.api.network.PortAddresses;
import dev.muster.api.text.LetterCase;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.route.RouteNodes;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.settings.HostListeners;
import dev.muster.manager.state.settings.OwnPorts;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Checks published ports for conflicts. A port of the routing mesh belongs to one service on all nodes. Two services
 * may publish the same host-mode port, because the scheduler keeps them apart. No service may publish a port that the
 * cluster itself needs. Pure.
 */
final class PublishedPorts {
    /** The maximum number of listeners that a message names. */
    private static final int MAX_NAMED = 3;

    private record Port(int number, PortProtocol protocol) {
        static Port of(PortConfig port) {
            return new Port(port.getPublishedPort(), port.getProtocol());
        }
    }

    private PublishedPorts() {}

    /** @param serviceId the service that wants the ports; it does not conflict with itself */
    static void requireFree(EndpointSpec wanted, String serviceId, Collection<Service> services) {
        var ingress = published(wanted, PublishMode.PUBLISH_INGRESS);
        var host = published(wanted, PublishMode.PUBLISH_HOST);
        if (ingress.isEmpty() && host.isEmpty()) {
            return;
        }
        for (var service : services) {
            if (!service.getId().equals(serviceId) && !service.getPendingDelete()) {
                requireFree(ingress, host, service);
            }
        }
    }

    /**
     * Refuses ports that the cluster itself needs. Ports that the service already has are allowed: the harm is done,
     * and updates of the service must stay possible.
     */
    static void requireNotOwn(ClusterState state, EndpointSpec wanted, EndpointSpec before) {
        var had = before.getPortsList().stream().map(Port::of).collect(Collectors.toSet());
        var own = OwnPorts.of(state.cluster(), state.managers().values());
        for (var port : wanted.getPortsList()) {
            var use = own.use(port.getProtocol(), port.getPublishedPort());
            if (use.isPresent() && !had.contains(Port.of(port))) {
                throw ControlFailure.invalid(
                        "port " + port.getPublishedPort() + "/" + LetterCase.word(port.getProtocol(), "PROTOCOL_")
                                + " cannot be published: " + use.get() + "; choose another published port");
            }
        }
    }

    /** Refuses mesh ports that would take the traffic of a host's process. Host-mode ports are checked by their node. */
    static void requireNoListener(ClusterState state, EndpointSpec wanted, EndpointSpec before) {
        for (var port : wanted.getPortsList()) {
            if (!PortAddresses.isIngress(port) || before.getPortsList().stream().anyMatch(had -> covers(had, port))) {
                continue;
            }
            var owners = port.getHostIp().isEmpty() ? Map.<String, Node>of() : state.nodesAt(port.getHostIp());
            var listeners = new TreeSet<String>();
            boolean otherAddressIsFree = port.getHostIp().isEmpty();
            for (var node : withoutProxyAt(state, port)) {
                // Another node does not have the address of this one.
                if (owners.isEmpty() || owners.containsKey(node.getId())) {
                    for (var listener : HostListeners.displaced(node, port)) {
                        listeners.add(HostListeners.describe(node, listener));
                        otherAddressIsFree &= !listener.getAddress().isEmpty();
                    }
                }
            }
            if (!listeners.isEmpty()) {
                throw ControlFailure.invalid("port " + PortAddresses.prefix(port) + port.getPublishedPort() + "/"
                        + LetterCase.word(port.getProtocol(), "PROTOCOL_")
                        + " cannot be published: the service would take the place of "
                        + listeners.stream().limit(MAX_NAMED).collect(Collectors.joining(", "))
                        + (listeners.size() > MAX_NAMED ? " and " + (listeners.size() - MAX_NAMED) + " more" : "")
                        + ". Choose another published port"
                        + (otherAddressIsFree
                                ? ", publish it on one address (ADDRESS:" + port.getPublishedPort() + ":"
                                        + port.getTargetPort() + ")"
                                : "")
                        + ", or stop the listener and try again a few seconds later");
            }
        }
    }

    private static boolean covers(PortConfig had, PortConfig port) {
        return Port.of(had).equals(Port.of(port))
                && (had.getHostIp().isEmpty() || had.getHostIp().equals(port.getHostIp()));
    }

    /** A proxy gives up its ports with the last route, and a route that stays is a conflict of its own. */
    private static List<Node> withoutProxyAt(ClusterState state, PortConfig port) {
        var routes = RouteNodes.settings(state);
        boolean ofProxy = port.getProtocol() == PortProtocol.PROTOCOL_TCP
                && List.of(routes.getHttpPort(), routes.getHttpsPort()).contains(port.getPublishedPort());
        return state.nodes().values().stream()
                .filter(node -> !ofProxy || !node.getDescription().getProxy().getRunning())
                .toList();
    }

    private static void requireFree(Set<Port> ingress, Set<Port> host, Service service) {
        for (var ports : List.of(
                service.getSpec().getEndpoint().getPortsList(),
                service.getEndpoint().getPortsList())) {
            for (var port : ports) {
                var taken = Port.of(port);
                var inMesh = PortAddresses.isIngress(port);
                if (ingress.contains(taken) || (inMesh && host.contains(taken))) {
                    throw ControlFailure.invalid("port '" + taken.number() + "' is already in use by service '"
                            + service.getSpec().getAnnotations().getName() + "' (" + service.getId() + ") as "
                            + (inMesh ? "an ingress port" : "a host-published port"));
                }
            }
        }
    }

    private static Set<Port> published(EndpointSpec endpoint, PublishMode mode) {
        var ports = new HashSet<Port>();
        for (var port : endpoint.getPortsList()) {
            if (port.getPublishMode() == mode && port.getPublishedPort() != 0) {
                ports.add(Port.of(port));
            }
        }
        return ports;
    }
}
