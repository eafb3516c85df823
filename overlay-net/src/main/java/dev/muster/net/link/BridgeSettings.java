package dev.muster.net.link;

import java.time.Duration;
import java.util.List;

/** The kernel's settings in the hidden namespace of a network. */
final class BridgeSettings {
    /** The kernel's default for established connections. */
    private static final int IDLE_SECONDS = (int) Duration.ofDays(5).toSeconds();

    private BridgeSettings() {}

    /**
     * Writes the settings in the namespace of the calling thread. To translate virtual addresses, routing must be on
     * and bridged replies must pass the IPv4 hooks.
     *
     * @param translates false for the ingress network
     * @param routesIpv6 whether the network has IPv6; {@link Ipv6Router} switches it on for the bridge
     */
    static void write(boolean translates, boolean routesIpv6) {
        Sysctl.writeIfPresent(routesIpv6 ? "ipv6/conf/all/forwarding" : "ipv6/conf/all/disable_ipv6", 1);
        Sysctl.writeIfPresent("ipv6/conf/default/disable_ipv6", 1);
        Sysctl.write("ipv4/ip_forward", translates ? 1 : 0);
        for (var scope : List.of("all", "default")) {
            Sysctl.write("ipv4/conf/" + scope + "/send_redirects", 0);
            Sysctl.write("ipv4/conf/" + scope + "/rp_filter", 0);
        }
        Sysctl.write("bridge/bridge-nf-call-iptables", translates ? 1 : 0);
        Sysctl.write("bridge/bridge-nf-call-ip6tables", routesIpv6 ? 1 : 0);
        Sysctl.write("bridge/bridge-nf-call-arptables", 0);
        tolerateGaps();
    }

    /**
     * Connection tracking does not see the packets that take a shortcut. It must still translate packets
     * with unexpected sequence numbers, and must not drop a connection early because it has missed an acknowledgement.
     */
    private static void tolerateGaps() {
        Sysctl.writeIfPresent("netfilter/nf_conntrack_tcp_be_liberal", 1);
        Sysctl.writeIfPresent("netfilter/nf_conntrack_tcp_timeout_unacknowledged", IDLE_SECONDS);
        Sysctl.writeIfPresent("netfilter/nf_conntrack_tcp_timeout_max_retrans", IDLE_SECONDS);
    }
}
