package dev.muster.manager.allocator;

import dev.muster.api.Endpoint;
import dev.muster.api.EndpointSpec;
import dev.muster.api.Explained;
import dev.muster.api.Network;
import dev.muster.api.NetworkAttachmentConfig;
import dev.muster.api.PortConfig;
import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.api.VirtualIp;
import dev.muster.api.network.DualStack;
import dev.muster.api.network.PortAddresses;
import dev.muster.manager.state.ClusterState;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Computes a service's endpoint: its published ports (automatically chosen numbers stay the same), and a virtual
 * address in each of its networks unless it wants none. Mutable, one thread.
 */
final class EndpointAllocation {
    static final Explained NO_INGRESS =
            Explained.of(Code.NO_INGRESS, "service needs ingress network, but no ingress network is present");

    private final ClusterState state;
    private final AddressBook addresses;
    private @Nullable PortPool ports;

    EndpointAllocation(ClusterState state, AddressBook addresses) {
        this.state = state;
        this.addresses = addresses;
    }

    /**
     * The endpoint that the service should have. If that cannot be allocated: its current endpoint, with the reason
     * added.
     */
    Endpoint target(Service service) {
        var stored = service.getEndpoint();
        var spec = service.getSpec().getEndpoint();
        var target = Endpoint.newBuilder();
        if (service.getSpec().hasEndpoint()) {
            target.setSpec(spec);
        }
        var problem = publish(service, spec, stored, target).or(() -> virtualIps(service, spec, stored, target));
        if (problem.isPresent()) {
            undo(service, stored, target);
            return stored.toBuilder()
                    .setErr(problem.get().text())
                    .setReason(problem.get().reason())
                    .build();
        }
        return target.build();
    }

    static boolean usesIngress(EndpointSpec spec) {
        return spec.getPortsList().stream().anyMatch(PortAddresses::isIngress);
    }

    private Optional<Explained> publish(Service service, EndpointSpec spec, Endpoint stored, Endpoint.Builder target) {
        if (stored.getSpec().getPortsList().equals(spec.getPortsList())
                && stored.getErr().isEmpty()) {
            target.addAllPorts(stored.getPortsList());
            return Optional.empty();
        }
        var pool = ports();
        pool.release(service);
        var kept = numbers(stored);
        for (var port : spec.getPortsList()) {
            var published = port;
            if (port.getPublishedPort() == 0 && PortAddresses.isIngress(port)) {
                var number = Optional.ofNullable(kept.get(port)).map(Deque::poll);
                if (number.isEmpty()
                        || pool.conflict(service, withNumber(port, number.get()))
                                .isPresent()) {
                    number = pool.dynamic(port.getProtocol());
                }
                if (number.isEmpty()) {
                    return Optional.of(Explained.of(Code.PORT_IN_USE, PortPool.exhaustion(port.getProtocol())));
                }
                published = withNumber(port, number.get());
            } else {
                var conflict = pool.conflict(service, port);
                if (conflict.isPresent()) {
                    return conflict.map(text -> Explained.of(Code.PORT_IN_USE, text));
                }
            }
            pool.take(service, List.of(published));
            target.addPorts(published);
        }
        return Optional.empty();
    }

    /** The numbers that were given before, by the port without its number. */
    private static Map<PortConfig, Deque<Integer>> numbers(Endpoint stored) {
        var numbers = new HashMap<PortConfig, Deque<Integer>>();
        for (var port : stored.getPortsList()) {
            if (port.getPublishedPort() != 0) {
                numbers.computeIfAbsent(withNumber(port, 0), _ -> new ArrayDeque<>())
                        .add(port.getPublishedPort());
            }
        }
        return numbers;
    }

    private static PortConfig withNumber(PortConfig port, int number) {
        return port.toBuilder().setPublishedPort(number).build();
    }

    private Optional<Explained> virtualIps(
            Service service, EndpointSpec spec, Endpoint stored, Endpoint.Builder target) {
        if (usesIngress(spec) && addresses.ingress().isEmpty()) {
            return Optional.of(NO_INGRESS);
        }
        if (spec.getMode() == EndpointSpec.Mode.DNSRR) {
            return Optional.empty();
        }
        for (var networkId : networks(service, spec)) {
            var present = stored.getVirtualIpsList().stream()
                    .filter(vip -> vip.getNetworkId().equals(networkId))
                    .findFirst();
            if (present.isPresent()) {
                target.addVirtualIps(present.get());
                continue;
            }
            var network = state.network(networkId);
            if (network.filter(AddressBook::isOverlay).isEmpty()) {
                continue;
            }
            var pool = addresses.pool(networkId);
            if (pool.isEmpty()) {
                return Optional.of(waitsFor(network.get()));
            }
            var address = pool.get().forService();
            if (address.isEmpty()) {
                return Optional.of(Explained.of(Code.NO_ADDRESS, pool.get().exhaustion()));
            }
            target.addVirtualIps(VirtualIp.newBuilder()
                    .setNetworkId(networkId)
                    .setAddress(address.get())
                    .setAddress6(DualStack.interfaceAddress(network.get(), address.get())));
        }
        return Optional.empty();
    }

    private Set<String> networks(Service service, EndpointSpec spec) {
        var networks = new LinkedHashSet<String>();
        if (usesIngress(spec)) {
            addresses.ingress().ifPresent(ingress -> networks.add(ingress.getId()));
        }
        service.getSpec().getTask().getNetworksList().stream()
                .map(NetworkAttachmentConfig::getTarget)
                .forEach(networks::add);
        return networks;
    }

    static Explained waitsFor(Network network) {
        var name = network.getSpec().getAnnotations().getName();
        return Explained.of(
                Code.NETWORK_FAILED,
                network.getErr().isEmpty()
                        ? "network " + name + " has no subnet yet"
                        : "network " + name + ": " + network.getErr());
    }

    /** Releases what was allocated for a target that is abandoned. */
    private void undo(Service service, Endpoint stored, Endpoint.Builder target) {
        for (var vip : target.getVirtualIpsList()) {
            if (!stored.getVirtualIpsList().contains(vip)) {
                addresses.pool(vip.getNetworkId()).ifPresent(pool -> pool.release(vip.getAddress(), false));
            }
        }
        if (ports != null) {
            ports.release(service);
            ports.take(service, stored.getPortsList());
        }
    }

    private PortPool ports() {
        if (ports == null) {
            ports = PortPool.of(state);
        }
        return ports;
    }
}
