package dev.muster.net.bridge;

import dev.muster.api.LocalAttachments;
import dev.muster.api.NodeProblem;
import dev.muster.api.network.NetworkDriver;
import dev.muster.net.config.OverlayConfig;
import dev.muster.net.lb.HostTable;
import dev.muster.net.lb.WrittenTable;
import dev.muster.net.link.PeerEnd;
import dev.muster.net.plan.InterfaceAddress;
import dev.muster.net.repair.KernelErrors;
import dev.muster.net.repair.OverlayException;
import dev.muster.net.repair.Part;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The bridge and macvlan networks of this host: their bridges, their table, and the addresses and ports of their
 * containers. A host without them pays nothing. The overlay calls this class under its lock.
 */
public final class BridgeNetworks implements AutoCloseable {
    private final OverlayConfig config;
    private final BridgeLinks links;
    private final Runnable forwardIpv6;
    private final BooleanSupplier derivedIpv6;

    /** The containers' links, each with whether it has published ports. */
    private final Map<BridgeEndpoint, Boolean> members = new LinkedHashMap<>();

    private final Set<BridgeEndpoint> lost = new HashSet<>();
    private Optional<List<BridgeNetwork>> networks = Optional.empty();
    private Set<HostTable.Target> closed = Set.of();
    private @Nullable WrittenTable<BridgeTable.State> table;

    /** Has no networks at first. {@code derivedIpv6} tells whether the host serves containers over IPv6. */
    public BridgeNetworks(OverlayConfig config, BridgeLinks links, Runnable forwardIpv6, BooleanSupplier derivedIpv6) {
        this.config = config;
        this.links = links;
        this.forwardIpv6 = forwardIpv6;
        this.derivedIpv6 = derivedIpv6;
    }

    /**
     * Sets all networks of this host. The first call only takes over: what fails then is left to {@link #repair}.
     *
     * @throws OverlayException if a network that goes has containers, or one that comes cannot be made
     */
    public void define(List<BridgeNetwork> next) {
        var before = networks;
        var gone = before.orElse(List.of()).stream()
                .filter(network -> !next.contains(network))
                .toList();
        gone.stream()
                .filter(network -> !membersOf(network).isEmpty())
                .findFirst()
                .ifPresent(network -> {
                    throw OverlayException.fatal("network " + network.name() + " has active endpoints");
                });
        networks = Optional.of(List.copyOf(next));
        if (before.isEmpty()) {
            KernelErrors.tolerate("bridge networks", this::repair);
            return;
        }
        var listing = links.list();
        links.removeAllBut(bridges(), listing);
        writeTable(listing);
        next.stream().filter(network -> !before.get().contains(network)).forEach(network -> ensure(network, listing));
    }

    private boolean ensure(BridgeNetwork network, BridgeLinks.Listing listing) {
        if (network.isMacvlan()) {
            links.requireParent(network);
            return false;
        }
        if (network.subnet6().isPresent() && !network.internal()) {
            forwardIpv6.run();
        }
        return links.ensure(network, derivedIpv6.getAsBoolean() && !network.internal(), listing);
    }

    /** Returns whether the table was wrong. It never names a link of another program. */
    private boolean writeTable(BridgeLinks.Listing listing) {
        var named = new TreeMap<String, BridgeNetwork>();
        bridges().stream()
                .filter(network -> !links.isNameTaken(network, listing))
                .forEach(network -> named.put(network.link(config.prefix()), network));
        if (!named.isEmpty()) {
            return table().apply(new BridgeTable.State(named, config.vxlanPort(), closed));
        }
        if (table != null) {
            table.remove();
        }
        return false;
    }

    private WrittenTable<BridgeTable.State> table() {
        if (table == null) {
            table = BridgeTable.open(links.host(), config.tableName() + "-bridges");
        }
        return table;
    }

    private List<BridgeNetwork> bridges() {
        return networks.orElse(List.of()).stream()
                .filter(network -> !network.isMacvlan())
                .toList();
    }

    private List<BridgeEndpoint> membersOf(BridgeNetwork network) {
        return members.keySet().stream()
                .filter(endpoint -> endpoint.network().id().equals(network.id()))
                .toList();
    }

    /** The host's addresses on the bridges. */
    public List<InterfaceAddress> gateways() {
        return bridges().stream()
                .flatMap(network -> network.gateways().stream())
                .toList();
    }

    /** The names of the bridges, as patterns of nftables. */
    public List<String> linkNames() {
        return bridges().stream()
                .map(network -> network.option(NetworkDriver.BRIDGE_NAME)
                        .orElse(BridgeNetwork.linkPrefix(config.prefix()) + "*"))
                .distinct()
                .sorted()
                .toList();
    }

    /** Blocks these endpoints for the containers. */
    public void block(Set<HostTable.Target> endpoints) {
        closed = endpoints;
        if (!bridges().isEmpty()) {
            writeTable(links.list());
        }
    }

    /** Repairs all that it can, and then throws the first failure. Returns whether anything was wrong. */
    public boolean repair() {
        if (bridges().isEmpty()) {
            return false;
        }
        var listing = links.list();
        var wrong = new AtomicBoolean(writeTable(listing));
        var failures = new ArrayList<NodeProblem>();
        lost.clear();
        for (var network : bridges()) {
            KernelErrors.attempt(failures, Part.of("network " + network.name()), () -> {
                wrong.compareAndSet(false, ensure(network, listing));
                membersOf(network).stream()
                        .filter(endpoint -> !links.repair(endpoint, members.getOrDefault(endpoint, false), listing))
                        .forEach(lost::add);
            });
        }
        if (!failures.isEmpty()) {
            throw OverlayException.temporary(failures.getFirst().getMessage());
        }
        return wrong.get();
    }

    /** Whether the last repair did not find a container's port on a bridge. */
    public boolean lost(BridgeEndpoint endpoint) {
        return lost.contains(endpoint);
    }

    /**
     * The attachments with their addresses.
     *
     * @param held those that the container has now: it keeps their addresses
     * @throws OverlayException if it cannot have them
     */
    public LocalAttachments assign(LocalAttachments wanted, List<BridgeEndpoint> held) {
        var assigned = wanted.toBuilder().clearNetworks();
        for (var attachment : wanted.getNetworksList()) {
            var network = new BridgeNetwork(attachment.getNetwork());
            if (!network.isMacvlan() && !bridges().contains(network)) {
                throw OverlayException.fatal("network " + network.name() + " not found");
            }
            try {
                assigned.addNetworks(held.stream()
                        .filter(endpoint -> endpoint.network().id().equals(network.id()))
                        .map(BridgeEndpoint::attachment)
                        .findFirst()
                        .orElseGet(() -> new BridgeAddresses(network, membersOf(network)).assign(attachment)));
            } catch (IllegalArgumentException e) {
                throw OverlayException.fatal(String.valueOf(e.getMessage()), e);
            }
        }
        return assigned.build();
    }

    public void plug(BridgeEndpoint endpoint, boolean publishes, PeerEnd container) {
        links.plug(endpoint, publishes, container);
        adopt(endpoint, publishes);
        lost.remove(endpoint);
    }

    /** Takes over the link of a sandbox that exists. */
    public void adopt(BridgeEndpoint endpoint, boolean publishes) {
        members.put(endpoint, publishes);
    }

    /** Frees the addresses of a link that has been deleted. */
    public void release(BridgeEndpoint endpoint) {
        members.remove(endpoint);
    }

    /** Removes all bridges and the table. */
    public void remove() {
        if (links.removeAllBut(List.of(), links.list())) {
            table().remove();
        }
    }

    @Override
    public void close() {
        if (table != null) {
            table.close();
        }
    }
}
