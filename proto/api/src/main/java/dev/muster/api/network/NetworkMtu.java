package dev.muster.api.network;

import dev.muster.api.NetworkSpec;
import java.util.Optional;

/** The MTU that an overlay network can have on a link between hosts. Managers and nodes share these rules. Pure. */
public final class NetworkMtu {
    /** The bytes that VXLAN adds to a packet: outer Ethernet, IPv4, UDP and VXLAN headers (RFC 7348). */
    public static final int VXLAN_OVERHEAD = 50;

    /** The bytes that WireGuard adds to a packet: IPv4, UDP, its own header and the tag. */
    public static final int WIREGUARD_OVERHEAD = 60;

    public static final int ETHERNET = 1500;

    /** Every IPv4 host accepts packets of this size (RFC 791). No node's report makes networks smaller. */
    private static final int SMALLEST_LINK = 576;

    private NetworkMtu() {}

    /** The network's MTU if this is the smallest link. A network that carries IPv6 may need more than {@link #fitting}. */
    public static int of(NetworkSpec spec, int linkMtu) {
        int fitting = fitting(spec, linkMtu);
        return spec.getIngress() || spec.getIpv6() ? Math.max(fitting, DualStack.SMALLEST_MTU) : fitting;
    }

    /**
     * The largest packet that crosses the link in one piece, up to the spec's MTU. Without one, packets fit into
     * Ethernet's usual size, because a link with jumbo frames says nothing about the paths to other hosts.
     */
    public static int fitting(NetworkSpec spec, int linkMtu) {
        int wanted = asked(spec).orElse(ETHERNET - overhead(spec));
        return Math.min(wanted, Math.max(linkMtu, SMALLEST_LINK) - overhead(spec));
    }

    /** The MTU in the spec's options. */
    public static Optional<Integer> asked(NetworkSpec spec) {
        return Optional.of(spec.getDriver().getOptionsOrDefault(NetworkFeatures.MTU, ""))
                .filter(text -> text.matches("[0-9]{1,5}"))
                .map(Integer::valueOf);
    }

    /** The bytes that the network's tunnels add to a packet. */
    public static int overhead(NetworkSpec spec) {
        return VXLAN_OVERHEAD + (NetworkFeatures.encrypted(spec) ? WIREGUARD_OVERHEAD : 0);
    }
}
