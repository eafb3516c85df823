package dev.muster.net.host;

import dev.muster.api.NodeNetwork;
import dev.muster.api.network.NetworkMtu;
import dev.muster.net.config.OverlayConfig;
import dev.muster.net.link.HostLinks;
import dev.muster.net.plan.Destination;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.repair.KernelErrors;
import dev.muster.net.repair.OverlayException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What managers need to know about the host's own networks: the MTU of the link to the other hosts, and the subnets that
 * overlay networks must avoid. Both change when a VPN starts. The overlay calls this class under its lock, except
 * {@link #describe}.
 */
public final class DataPath {
    /** Every manager keeps them in memory, for every node. */
    private static final int MAX_SUBNETS = 64;

    /** A router may have a million routes. For this many of them, one check does not read them. */
    private static final int ROUTES_PER_CHECK = 500;

    private final HostLinks links;
    private final Ipv4 address;
    private final boolean alone;
    private volatile int mtu;
    private volatile List<String> subnets = List.of();
    private int checksToSkip;

    /** Throws {@link OverlayException} if no link has the data path address. */
    DataPath(OverlayConfig config, HostLinks links) {
        this.links = links;
        this.address = Ipv4.parse(config.underlayAddress());
        this.alone = config.underlayAddress().equals(OverlayConfig.ALONE);
        this.mtu = linkMtu()
                .orElseThrow(() -> OverlayException.fatal("no interface of this host has the data path address "
                        + address + ": choose an address of this host"));
        readSubnets();
    }

    /** The description of a host whose overlay is not open yet. Throws like the constructor. */
    public static NodeNetwork describe(OverlayConfig config) {
        return KernelErrors.translated(() -> {
            try (var host = config.openHost();
                    var links = HostLinks.open(host, config.prefix())) {
                return new DataPath(config, links).describe().build();
            }
        });
    }

    /** No link to the outside has the loopback interface's MTU. */
    private Optional<Integer> linkMtu() {
        return alone ? Optional.of(NetworkMtu.ETHERNET) : links.mtuOf(address);
    }

    public int mtu() {
        return mtu;
    }

    /** Reads both again, and returns whether the MTU has changed. The MTU stays while the link is missing. */
    public boolean check() {
        if (checksToSkip-- == 0) {
            readSubnets();
        }
        int before = mtu;
        mtu = linkMtu().orElse(before);
        return mtu != before;
    }

    private void readSubnets() {
        checksToSkip = 0;
        var routes = links.foreignRoutes();
        checksToSkip = routes.size() / ROUTES_PER_CHECK;
        subnets = routes.stream()
                .filter(Destination::isSubnet)
                .sorted(Comparator.comparing(Destination::ipv6)
                        .thenComparing(Destination::throughGateway)
                        .thenComparingInt(Destination::prefixBits)
                        .thenComparing(Destination::text))
                .map(Destination::text)
                .distinct()
                .limit(MAX_SUBNETS)
                .toList();
    }

    /** Callable from any thread. */
    NodeNetwork.Builder describe() {
        return NodeNetwork.newBuilder().setLinkMtu(alone ? 0 : mtu).addAllSubnets(subnets);
    }
}
