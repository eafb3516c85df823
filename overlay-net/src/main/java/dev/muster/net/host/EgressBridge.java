package dev.muster.net.host;

import dev.muster.api.network.Subnet;
import dev.muster.net.link.HostLinks;
import dev.muster.net.link.PeerEnd;
import dev.muster.net.plan.EgressPool;
import dev.muster.net.plan.InterfaceAddress;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.Leftovers;
import dev.muster.net.plan.Mac;
import dev.muster.net.repair.OverlayException;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The bridge through which containers reach the outside, and its ports. The overlay calls this class under its lock. */
public final class EgressBridge {
    private final HostLinks links;
    private final InterfaceAddress gateway;
    private final DataPath path;
    private final Leftovers leftovers = new Leftovers();

    /** The hardware addresses of the containers that should have a port. */
    private final Map<Ipv4, Mac> members = new HashMap<>();

    private Optional<Ipv4> last = Optional.empty();
    private Set<Ipv4> lost = new TreeSet<>();

    /** Creates the bridge if it is missing. */
    EgressBridge(HostLinks links, Subnet subnet, DataPath path) {
        this.links = links;
        this.gateway = EgressPool.gateway(subnet);
        this.path = path;
        links.ensureEgress(gateway, path.mtu());
    }

    /** The host's address on it. */
    public InterfaceAddress gateway() {
        return gateway;
    }

    public InterfaceAddress withPrefix(Ipv4 address) {
        return new InterfaceAddress(address, gateway.prefixLength());
    }

    Map<Ipv4, Mac> members() {
        return Collections.unmodifiableMap(members);
    }

    /** A free address. Throws {@link OverlayException} if all are taken. */
    public Ipv4 choose() {
        var chosen = EgressPool.next(gateway.subnet(), members.keySet(), last)
                .orElseThrow(
                        () -> OverlayException.temporary("all " + members.size() + " addresses of the egress subnet "
                                + gateway + " are in use: remove containers, or choose a larger subnet"));
        last = Optional.of(chosen);
        return chosen;
    }

    public void plug(Ipv4 address, PeerEnd container) {
        links.plugEgress(address, container);
        adopt(address, container.mac());
        lost.remove(address);
    }

    /** Takes over the port of a sandbox that exists. */
    public void adopt(Ipv4 address, Mac mac) {
        members.put(address, mac);
    }

    /** The port disappears with the sandbox's namespace, or else the sweep removes it. */
    public void unplug(Ipv4 address) {
        leftovers.expect();
        members.remove(address);
        links.withdrawEgress(address);
    }

    /** Returns whether the bridge was missing. */
    boolean repair() {
        boolean missing = links.ensureEgress(gateway, path.mtu());
        lost = links.repairEgress(members);
        return missing;
    }

    /** Whether a sandbox has lost its port. */
    public boolean lost(Ipv4 address) {
        return lost.contains(address);
    }

    public void sweep() {
        if (leftovers.any()) {
            var plugged = links.egressPorts();
            plugged.removeAll(members.keySet());
            leftovers.due(plugged).forEach(links::unplugEgress);
        }
    }
}
