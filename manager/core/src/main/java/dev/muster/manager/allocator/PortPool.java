package dev.muster.manager.allocator;

import dev.muster.api.Node;
import dev.muster.api.PortConfig;
import dev.muster.api.PortProtocol;
import dev.muster.api.Service;
import dev.muster.api.network.PortAddresses;
import dev.muster.api.text.LetterCase;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.settings.HostListeners;
import dev.muster.manager.state.settings.OwnPorts;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Which service owns which published port. Mutable, for one pass. */
final class PortPool {
    /** Swarm's range for published ports whose number the user did not choose. */
    private static final int FIRST_DYNAMIC = 30000;

    private static final int LAST_DYNAMIC = 32767;

    private final OwnPorts own;
    private final Collection<Node> nodes;
    private final Map<Port, Service> ingress = new TreeMap<>();
    private final Map<Port, Service> host = new TreeMap<>();

    private record Port(PortProtocol protocol, int number) implements Comparable<Port> {
        private static final Comparator<Port> ORDER = Comparator.comparingInt((Port port) -> port.protocol.getNumber())
                .thenComparingInt(Port::number);

        static Port of(PortConfig config) {
            return new Port(config.getProtocol(), config.getPublishedPort());
        }

        @Override
        public int compareTo(Port other) {
            return ORDER.compare(this, other);
        }
    }

    private PortPool(OwnPorts own, Collection<Node> nodes) {
        this.own = own;
        this.nodes = nodes;
    }

    /** The ports of all services, except those that are being removed: their ports are free for others. */
    static PortPool of(ClusterState state) {
        var nodes = state.nodes().values();
        var pool = new PortPool(OwnPorts.of(state.cluster(), state.managers().values()), nodes);
        for (var service : state.selections().publishingServices().values()) {
            if (!service.getPendingDelete()) {
                pool.take(service, service.getEndpoint().getPortsList());
            }
        }
        return pool;
    }

    void take(Service service, List<PortConfig> ports) {
        for (var port : ports) {
            if (port.getPublishedPort() != 0) {
                (PortAddresses.isIngress(port) ? ingress : host).putIfAbsent(Port.of(port), service);
            }
        }
    }

    void release(Service service) {
        ingress.values().removeIf(owner -> owner.getId().equals(service.getId()));
        host.values().removeIf(owner -> owner.getId().equals(service.getId()));
    }

    /** Why the service cannot have the port, in swarm's words; empty if it can. */
    Optional<String> conflict(Service service, PortConfig port) {
        if (port.getPublishedPort() == 0) {
            return Optional.empty();
        }
        var key = Port.of(port);
        var ingressOwner = ingress.get(key);
        if (ingressOwner != null && !ingressOwner.getId().equals(service.getId())) {
            return Optional.of(conflict(port, ingressOwner) + "as an ingress port");
        }
        var hostOwner = host.get(key);
        if (PortAddresses.isIngress(port)
                && hostOwner != null
                && !hostOwner.getId().equals(service.getId())) {
            return Optional.of(conflict(port, hostOwner) + "as a host-published port");
        }
        return Optional.empty();
    }

    /** The lowest free port of the dynamic range. */
    Optional<Integer> dynamic(PortProtocol protocol) {
        var listeners = new HashSet<Integer>();
        nodes.forEach(node -> listeners.addAll(HostListeners.ports(node, protocol)));
        for (int number = FIRST_DYNAMIC; number <= LAST_DYNAMIC; number++) {
            var port = new Port(protocol, number);
            if (!ingress.containsKey(port)
                    && !host.containsKey(port)
                    && !listeners.contains(number)
                    && own.use(protocol, number).isEmpty()) {
                return Optional.of(number);
            }
        }
        return Optional.empty();
    }

    static String exhaustion(PortProtocol protocol) {
        return "no free port to publish: all of " + FIRST_DYNAMIC + "-" + LAST_DYNAMIC + "/"
                + LetterCase.word(protocol, "PROTOCOL_") + " are in use; specify a published port";
    }

    private static String conflict(PortConfig port, Service owner) {
        return "port '" + port.getPublishedPort() + "' is already in use by service '"
                + owner.getSpec().getAnnotations().getName() + "' (" + owner.getId() + ") ";
    }
}
