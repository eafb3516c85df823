package dev.muster.net.link;

import dev.muster.net.plan.InterfaceAddress;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.Mac;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The hidden namespace of leases: one VXLAN device that has the host's data path address, and neither learns nor
 * floods. The granted addresses are on the loopback device, so they are never the source of a probe. Each method reads
 * the kernel, changes only what differs, and returns whether anything did. Not thread-safe.
 */
public final class LeaseNamespace implements AutoCloseable {
    public static final String PIN = "leases";

    private static final String TUNNEL = "vx0";
    private static final int TUNNEL_INDEX = 101;
    private static final int LOOPBACK_INDEX = 1;

    /** No ICMP error is larger (RFC 1812). */
    private static final int MTU = 576;

    private final NetworkNamespace namespace;
    private final NetlinkSocket socket;

    private LeaseNamespace(NetworkNamespace namespace) {
        this.namespace = namespace;
        this.socket = namespace.call(() -> {
            Sysctl.writeIfPresent("ipv6/conf/default/disable_ipv6", 1);
            Sysctl.write("ipv4/ip_forward", 0);
            Sysctl.write("ipv4/icmp_ratemask", 0);
            Sysctl.write("ipv4/conf/all/rp_filter", 0);
            Sysctl.write("ipv4/conf/default/rp_filter", 0);
            return NetlinkSocket.open();
        });
    }

    public static boolean exists(NamespacePins pins) {
        return pins.names().contains(PIN);
    }

    /** Adopts the namespace, or makes it. */
    public static LeaseNamespace open(NamespacePins pins) {
        if (!exists(pins)) {
            pins.create(PIN, _ -> true);
        }
        var namespace = pins.open(PIN);
        try {
            return new LeaseNamespace(namespace);
        } catch (RuntimeException e) {
            namespace.close();
            throw e;
        }
    }

    /** Removes it, if it is there. The device is deleted first, because a guard may keep the namespace alive. */
    public static void remove(NamespacePins pins) {
        if (exists(pins)) {
            try (var leases = open(pins)) {
                leases.disconnect();
            }
            pins.remove(PIN);
        }
    }

    /** Makes these the only addresses that answer. */
    public boolean grant(Set<Ipv4> granted) {
        var requests = new ArrayList<NetlinkRequest>();
        if (Links.list(socket).stream().anyMatch(link -> link.index() == LOOPBACK_INDEX && !link.up())) {
            requests.add(Links.up(LOOPBACK_INDEX));
        }
        var missing = new HashSet<>(granted);
        for (var present : Addresses.list(socket)) {
            var address = present.address().address();
            if (present.index() == LOOPBACK_INDEX && !address.equals(Ipv4.LOOPBACK) && !missing.remove(address)) {
                requests.add(Addresses.remove(LOOPBACK_INDEX, present.address()));
            }
        }
        missing.forEach(address -> requests.add(Addresses.add(LOOPBACK_INDEX, InterfaceAddress.host(address))));
        socket.execute(requests);
        return !requests.isEmpty();
    }

    /** Sets up the device. {@code host} is a socket in the host's namespace. */
    public boolean connect(NetlinkSocket host, int vni, OverlayBridge.Underlay underlay) {
        var own = underlay.address();
        var end = Optional.of(new Links.Tunnel(vni, own, underlay.port()));
        var present = Links.find(socket, TUNNEL).filter(link -> link.tunnel().equals(end));
        if (present.isEmpty()) {
            disconnect();
            host.execute(Links.withMac(
                    Links.vxlan(TUNNEL, TUNNEL_INDEX, vni, underlay.port(), own, MTU, namespace), new Mac(own)));
        }
        socket.execute(List.of(
                Links.up(TUNNEL_INDEX),
                Addresses.add(TUNNEL_INDEX, InterfaceAddress.host(own)),
                Routes.replaceDefaultRoute(TUNNEL_INDEX)));
        return present.filter(Links.Link::up).isEmpty();
    }

    public void disconnect() {
        socket.execute(Links.delete(TUNNEL));
    }

    /** Makes these the only addresses that packets are sent to, each at the host with that data path address. */
    public boolean reach(Map<Ipv4, Ipv4> neighbours) {
        var requests = new ArrayList<NetlinkRequest>();
        var hosts = Set.copyOf(neighbours.values());
        var missing = new HashSet<>(hosts);
        for (var entry : Neighbours.forwarding(socket)) {
            var host = entry.mac().address();
            if (!hosts.contains(host)) {
                requests.add(Neighbours.removeFromHost(TUNNEL_INDEX, host));
            } else if (entry.remote().equals(Optional.of(host))) {
                missing.remove(host);
            }
        }
        missing.forEach(host -> requests.add(Neighbours.toHost(TUNNEL_INDEX, host)));
        var present = Neighbours.macs(socket, TUNNEL_INDEX);
        present.keySet().stream()
                .filter(address -> !neighbours.containsKey(address))
                .forEach(address -> requests.add(Neighbours.removeNeighbour(TUNNEL_INDEX, address)));
        neighbours.forEach((address, host) -> {
            if (!new Mac(host).equals(present.get(address))) {
                requests.add(Neighbours.neighbour(TUNNEL_INDEX, address, new Mac(host)));
            }
        });
        socket.execute(requests);
        return !requests.isEmpty();
    }

    @Override
    public void close() {
        socket.close();
        namespace.close();
    }
}
