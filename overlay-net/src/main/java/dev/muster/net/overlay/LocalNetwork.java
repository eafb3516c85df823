package dev.muster.net.overlay;

import dev.muster.net.dns.NetworkNames;
import dev.muster.net.lb.VipTable;
import dev.muster.net.lb.WrittenTable;
import dev.muster.net.link.Ipv6Router;
import dev.muster.net.link.NamespacePins;
import dev.muster.net.link.NetlinkSocket;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.link.OverlayBridge;
import dev.muster.net.link.PeerEnd;
import dev.muster.net.link.Shortcuts;
import dev.muster.net.plan.Balance;
import dev.muster.net.plan.ForwardingState;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.Leftovers;
import dev.muster.net.plan.NetworkTables;
import dev.muster.net.plan.ServicePlan;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One overlay network on this node: its bridge, its virtual addresses, and the part of its tables that is in force. The
 * overlay calls this class under its lock.
 */
public final class LocalNetwork implements AutoCloseable {
    private static final String PIN_PREFIX = "net-";

    private final OverlayBridge bridge;
    private final Ipv4 underlay;
    /** One table for each version of IP; none in the ingress network. */
    private final List<WrittenTable<VipTable.State>> vips = new ArrayList<>();

    private final Optional<Ipv6Router> router;
    /** Addresses that sandboxes of this node hold. */
    private final Set<Ipv4> local = new TreeSet<>();

    private final Leftovers leftovers = new Leftovers();
    private final VipFlows flows;
    private final SizeLimit sizeLimit;
    private final FencedTasks fenced;
    private final LostStreams streams = new LostStreams();

    private NetworkTables tables;
    private NetworkNames names;
    /** Whether the tables are completely in force. */
    private boolean complete;

    private Balance<Ipv4> balance = Balance.empty();
    /** Addresses of sandboxes whose port is gone. */
    private Set<Ipv4> lost = new TreeSet<>();

    /** Addresses of sandboxes whose link or routes may have an outdated MTU. */
    private final Set<Ipv4> misfits = new TreeSet<>();

    private Set<Ipv4> tasks = Set.of();
    /** Null: unknown, to be read from the kernel. */
    private @Nullable ForwardingState inForce;

    private LocalNetwork(OverlayBridge bridge, NetworkTables tables, Ipv4 underlay, boolean adopted) {
        this.bridge = bridge;
        this.tables = tables;
        this.names = NetworkNames.of(tables);
        this.underlay = underlay;
        this.router = bridge.ipv6Router();
        this.flows = new VipFlows(bridge.namespace());
        this.sizeLimit = new SizeLimit(bridge.namespace(), adopted);
        this.fenced = new FencedTasks(bridge.namespace(), adopted);
        if (!tables.ingress()) {
            vips.add(VipTable.open(bridge.namespace()));
        }
        tables.ipv6().ifPresent(ipv6 -> vips.add(VipTable.openIpv6(bridge.namespace(), ipv6)));
    }

    /** Adopts the network's pinned namespace, or creates it. */
    static LocalNetwork open(
            NetworkTables tables,
            int mtu,
            OverlayBridge.Underlay underlay,
            NamespacePins pins,
            NetlinkSocket host,
            Shortcuts shortcuts) {
        boolean adopted = pinned(pins).contains(tables.id());
        var shape = new OverlayBridge.Shape(
                tables.network().getVni(),
                tables.nodeAddress(),
                tables.subnets(),
                mtu,
                tables.ingress(),
                tables.ipv6());
        var bridge = OverlayBridge.open(pins, PIN_PREFIX + tables.id(), shape, underlay, host, shortcuts);
        return new LocalNetwork(bridge, tables, underlay.address(), adopted);
    }

    /** Removes the pinned namespace of a network that is not open. */
    public static void remove(NamespacePins pins, String id) {
        OverlayBridge.remove(pins, PIN_PREFIX + id);
    }

    /** The ids of the networks that are pinned. */
    public static List<String> pinned(NamespacePins pins) {
        return pins.names().stream()
                .filter(pin -> pin.startsWith(PIN_PREFIX))
                .map(pin -> pin.substring(PIN_PREFIX.length()))
                .toList();
    }

    public NetworkTables tables() {
        return tables;
    }

    public OverlayBridge bridge() {
        return bridge;
    }

    public boolean holds(Ipv4 address) {
        return local.contains(address);
    }

    /** Whether the tables can be applied without opening the network again. */
    boolean fits(NetworkTables next) {
        return next.network().getVni() == bridge.shape().vni()
                && next.ingress() == bridge.shape().ingress()
                && next.nodeAddress().equals(bridge.shape().nodeAddress());
    }

    /** Follows the network's MTU and that of the host's link. Returns true if the links need a {@link #repair}. */
    boolean fit(NetworkTables next, int linkMtu) {
        int mtu = next.mtu(linkMtu);
        boolean changed = mtu != bridge.shape().mtu();
        if (sizeLimit.follow(next, linkMtu)) {
            misfits.addAll(local);
            router.ifPresent(found -> found.routeMtu(routeMtu()));
            changed = true;
        }
        bridge.resize(mtu);
        return changed;
    }

    /** The MTU of the containers' routes into this network; 0: that of their link. */
    public int routeMtu() {
        return sizeLimit.routeMtu();
    }

    /** Whether a sandbox's link needs new MTUs. */
    public boolean misfit(Ipv4 address) {
        return misfits.contains(address);
    }

    /** Gives a sandbox's port the network's MTU, after the sandbox's own end has got it. */
    public void resize(Ipv4 address) {
        bridge.resizePort(address);
        misfits.remove(address);
    }

    /** Records that a sandbox has held this address since before the network was opened. */
    void adopt(Ipv4 address) {
        bridge.hold(address);
        local.add(address);
    }

    /** Removes the ports of sandboxes that no longer exist. */
    void sweep() {
        if (!leftovers.any()) {
            return;
        }
        var plugged = bridge.plugged();
        plugged.removeAll(local);
        leftovers.due(plugged).forEach(bridge::unplug);
    }

    void program(NetworkTables next) {
        if (complete && next.equals(tables)) {
            return;
        }
        complete = false;
        tasks = next.endpoints().values().stream()
                .map(ServicePlan::address)
                .collect(Collectors.toCollection(TreeSet::new));
        tables = next;
        forward();
        balance = balance.follow(ServicePlan.vips(tables));
        translate();
        names = NetworkNames.of(tables);
        flows.follow(tables, balance);
        fenced.follow(tables);
        complete = true;
    }

    /** Ends the connections to tasks that are gone. The host's rules must be up to date too, or they might choose the same tasks again. */
    void endLostStreams(Set<String> silentHosts, NetworkNamespace host) {
        streams.follow(tables, silentHosts, tables.ingress() ? host : bridge.namespace());
    }

    /** The addresses of all tasks, on all nodes. */
    public Set<Ipv4> tasks() {
        return tasks;
    }

    NetworkNames names() {
        return names;
    }

    public void plug(Ipv4 address, PeerEnd container) {
        boolean was = complete;
        complete = false;
        bridge.plug(address, container);
        if (inForce != null) {
            inForce.remotes().remove(address);
        }
        local.add(address);
        lost.remove(address);
        if (router.isPresent()) {
            forward();
        }
        translate();
        complete = was;
    }

    /** Frees the address. The port disappears with the sandbox's namespace, or else the sweep removes it. */
    public void unplug(Ipv4 address) {
        boolean was = complete;
        complete = false;
        local.remove(address);
        misfits.remove(address);
        leftovers.expect();
        bridge.withdraw(address);
        translate();
        forward();
        complete = was;
    }

    /**
     * Repairs the network. Missing ports are recreated by their sandboxes: see {@link #lost}.
     *
     * @param host a socket in the namespace of the tunnel's socket
     * @return whether anything was wrong
     */
    boolean repair(NetlinkSocket host) {
        boolean any = bridge.repair(host);
        var observed = bridge.observe();
        inForce = observed.forwarding();
        router.ifPresent(Ipv6Router::invalidate);
        any |= forward();
        var missing = new TreeSet<>(local);
        missing.removeAll(observed.plugged());
        lost = missing;
        misfits.addAll(observed.misfits());
        misfits.retainAll(observed.plugged());
        for (var address : local) {
            if (!observed.held().contains(address) && !missing.contains(address)) {
                bridge.hold(address);
                any = true;
            }
        }
        for (var table : vips) {
            if (table.check()) {
                flows.invalidate();
                any = true;
            }
        }
        if (flows.stale()) {
            flows.follow(tables, balance);
        }
        return any;
    }

    /** Whether a sandbox here has lost its port. */
    public boolean lost(Ipv4 address) {
        return lost.contains(address);
    }

    /** Updates the forwarding entries. Returns true if any had to change. */
    private boolean forward() {
        var before = inForce == null ? bridge.observe().forwarding() : inForce;
        var desired = ForwardingState.desired(tables, underlay, local);
        inForce = null;
        var steps = before.stepsTo(desired);
        bridge.apply(steps);
        inForce = desired;
        return router.map(found -> found.apply(routed(desired))).orElse(false) || !steps.isEmpty();
    }

    private Ipv6Router.State routed(ForwardingState forwarding) {
        var own = new HashSet<>(forwarding.vips());
        own.add(tables.nodeAddress().address());
        var neighbours = new HashSet<>(forwarding.remotes().keySet());
        neighbours.addAll(local);
        return new Ipv6Router.State(own, neighbours);
    }

    private void translate() {
        for (var table : vips) {
            if (table.apply(new VipTable.State(tables.nodeAddress().address(), balance, Set.copyOf(local)))) {
                flows.invalidate();
            }
        }
    }

    @Override
    public void close() {
        vips.forEach(WrittenTable::close);
        bridge.close();
    }
}
