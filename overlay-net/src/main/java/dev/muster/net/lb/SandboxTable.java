package dev.muster.net.lb;

import dev.muster.net.plan.DerivedIpv6;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.Mac;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;

/**
 * The tables in a container's namespace. They redirect DNS queries for 127.0.0.11:53 to the ports that the daemon
 * listens on. They do so without NAT, which would make the kernel track all connections of the container.
 *
 * <p>On the ingress network, they also send replies back to the host through which the connection entered, whatever the
 * client's address is. The incoming frame has the hardware address of that host's ingress link, and the connection is
 * marked accordingly. Replies get that mark, a separate route, and finally the host's hardware address. So only two
 * maps grow with the number of hosts, and the rules do not.
 *
 * <p>Newer kernels let no rule change a header in a namespace that belongs to mapped users. There, DNS queries are
 * translated with NAT, and replies have a route for each host.
 *
 * <p>Pure text. An {@link Nftables} context that was opened in the namespace runs it.
 */
public final class SandboxTable {
    private static final String NAME = "muster";

    /** Replies of the mesh carry a mark with these first eight bits (ASCII M)… */
    public static final int MARK = 0x4d000000;

    /** …and in the rest the last 24 bits of the host's address, which tell hosts apart in any subnet of ours. */
    public static final int MARK_MASK = 0xff000000;

    /** Zones have 16 bits: the last 16 bits of the host's address. */
    private static final int ZONE_MASK = 0xffff;

    /**
     * While no daemon listens, the kernel refuses queries, and clients give up at once. Without the refusals they try
     * again. Only the reset that answers a SYN has the sequence number 0: connections to the old daemon still end.
     */
    private static final String NO_REFUSALS = """
            table netdev %s {
              chain waiting {
                type filter hook ingress device "lo" priority filter + 1; policy accept;
                ip saddr 127.0.0.11 icmp type destination-unreachable drop
                ip saddr 127.0.0.11 tcp sport 53 tcp flags rst tcp sequence 0 drop
              }
            }
            """.formatted(NAME);

    private SandboxTable() {}

    /**
     * A container's attachment to the ingress network.
     *
     * @param link the container's link on the ingress network
     * @param egressLink the link of its default route
     * @param entries the addresses of all hosts on the ingress network, through which clients enter
     * @param zones whether connections through each host are tracked separately; false for a running container that
     *     started without zones, because its open connections would end
     */
    public record Ingress(String link, String egressLink, Ipv4 egressAddress, SortedSet<Ipv4> entries, boolean zones) {}

    /** Replaces the tables that {@link #first} made. */
    public static String rewrite(int dnsUdpPort, int dnsTcpPort, Optional<Ingress> ingress, boolean mappedUsers) {
        var text = new StringBuilder();
        remove(text, "ip");
        remove(text, "netdev");
        return text.append(first(dnsUdpPort, dnsTcpPort, ingress, mappedUsers)).toString();
    }

    /** Deletes the table, whether or not it exists. */
    private static void remove(StringBuilder text, String family) {
        SlotsText.line(text, "table " + family + " " + NAME);
        SlotsText.line(text, "delete table " + family + " " + NAME);
    }

    /**
     * Creates the tables in a new namespace. It deletes nothing: after a deletion, closing the netlink connection has
     * to wait for all processors, which takes up to 20 ms.
     */
    public static String first(int dnsUdpPort, int dnsTcpPort, Optional<Ingress> ingress, boolean mappedUsers) {
        var text = new StringBuilder(mappedUsers ? translatedDns(dnsUdpPort, dnsTcpPort) : dns(dnsUdpPort, dnsTcpPort));
        text.append(NO_REFUSALS);
        ingress.ifPresent(on -> text.append(frame(on))
                .append(mappedUsers ? "" : exits(on.link))
                .append(on.zones ? zones(on.link) : oneZone(on.link))
                .append(entries(on.entries)));
        return text.toString();
    }

    private static String dns(int udpPort, int tcpPort) {
        return """
            table netdev %1$s {
              chain resolving {
                type filter hook ingress device "lo" priority filter; policy accept;
                ip daddr 127.0.0.11 udp dport 53 udp dport set %2$d
                ip saddr 127.0.0.11 udp sport %2$d udp sport set 53
                ip daddr 127.0.0.11 tcp dport 53 tcp dport set %3$d
                ip saddr 127.0.0.11 tcp sport %3$d tcp sport set 53
              }
            }
            """.formatted(NAME, udpPort, tcpPort);
    }

    private static String translatedDns(int udpPort, int tcpPort) {
        return """
            table ip %1$s {
              chain resolving {
                type nat hook output priority -100; policy accept;
                ip daddr 127.0.0.11 udp dport 53 dnat to 127.0.0.11:%2$d
                ip daddr 127.0.0.11 tcp dport 53 dnat to 127.0.0.11:%3$d
              }
            }
            """.formatted(NAME, udpPort, tcpPort);
    }

    private static String exits(String link) {
        return """
            table netdev %1$s {
              chain replying {
                type filter hook egress device "%2$s" priority filter; policy accept;
                ether daddr set meta mark map @exits
              }
            }
            """.formatted(NAME, link);
    }

    /** Creates or replaces the same return path for IPv6 clients. */
    public static String ipv6(Ingress on) {
        return """
                table ip6 %1$s
                flush table ip6 %1$s
                table ip6 %1$s {
                    map entries { type ether_addr : mark; }
                    map zones { typeof ether saddr : ct zone; }
                    chain telling {
                        type filter hook prerouting priority raw; policy accept;
                        iifname "%2$s" ct original zone set ether saddr map @zones
                    }
                    chain arriving {
                        type filter hook prerouting priority mangle; policy accept;
                        iifname "%2$s" ct direction original ct mark set ether saddr map @entries
                        iifname "%2$s" ct direction original ct mark & 0x%3$x != 0x%4$x drop
                    }
                    chain answering {
                        type nat hook prerouting priority dstnat; policy accept;
                        iifname "%2$s" meta l4proto tcp meta mark set ct mark
                        iifname "%2$s" meta l4proto { udp, sctp } fib saddr oifname "%6$s" dnat to %7$s
                    }
                    chain replying {
                        type route hook output priority mangle; policy accept;
                        ct direction reply ct mark & 0x%3$x == 0x%4$x meta mark set ct mark
                    }
                }
                %5$s
                """.formatted(
                        NAME,
                        on.link,
                        MARK_MASK,
                        MARK,
                        entries(IpVersion.V6, on.entries),
                        on.egressLink,
                        new DerivedIpv6(on.egressAddress));
    }

    /** Passes what comes to published ports on to a container's own IPv6 address, from which its servers answer. */
    public static String ownIpv6(Ipv4 derived, String own) {
        return """
                table ip6 %1$s-ports
                flush table ip6 %1$s-ports
                table ip6 %1$s-ports {
                    chain arriving {
                        type nat hook prerouting priority dstnat; policy accept;
                        ip6 daddr %2$s dnat to %3$s
                    }
                }
                """.formatted(NAME, new DerivedIpv6(derived), own);
    }

    /**
     * Passes clients of the mesh on to a server that listens only on the address of its hostname. Connections to all other
     * servers are not translated. It is a separate table, because a kernel may lack the module nft_socket.
     */
    public static String toHostname(String ingressLink, Ipv4 own) {
        return """
                table ip %1$s-hostname {
                    ct timeout patient {
                        protocol tcp
                        l3proto ip
                        policy = { %4$s }
                    }
                    chain arriving {
                        type nat hook prerouting priority dstnat + 1; policy accept;
                        iifname "%2$s" meta l4proto tcp socket transparent { 0, 1 } accept
                        iifname "%2$s" meta l4proto tcp ct timeout set "patient" dnat to %3$s
                    }
                }
                """.formatted(NAME, ingressLink, own, HalfClosed.POLICY);
    }

    /** Replaces the content of the maps. */
    public static String entries(SortedSet<Ipv4> entries) {
        return entries(IpVersion.V4, entries);
    }

    private static String entries(IpVersion version, SortedSet<Ipv4> entries) {
        var table = version.family + " " + NAME;
        var text = new StringBuilder();
        SlotsText.line(text, "flush map " + table + " entries");
        SlotsText.line(text, "flush map " + table + " zones");
        SlotsText.line(text, "flush map netdev " + NAME + " exits");
        SetText.follow(text, table + " entries", Set.of(), entries, host -> new Mac(host) + " : " + mark(host));
        SetText.follow(
                text, table + " zones", Set.of(), entries, host -> new Mac(host) + " : " + (host.bits() & ZONE_MASK));
        SetText.follow(
                text, "netdev " + NAME + " exits", Set.of(), entries, host -> mark(host) + " : " + new Mac(host));
        return text.toString();
    }

    /**
     * A connection gets its mark with its first packet. A TCP socket inherits the mark from that packet
     * (tcp_fwmark_accept), so that its replies need not be routed a second time.
     *
     * <p>A UDP or SCTP server that is bound to no address answers from the address of the route to the client, which is that of
     * the egress link. So the packets of such a client are translated to that address.
     */
    private static String frame(Ingress on) {
        return """
            table ip %1$s {
              map entries {
                type ether_addr : mark
              }
              map zones {
                typeof ether saddr : ct zone
              }
              chain answering {
                type nat hook prerouting priority dstnat; policy accept;
                iifname "%2$s" ct mark set ether saddr map @entries meta l4proto tcp meta mark set ct mark
                iifname "%2$s" meta l4proto { udp, sctp } fib saddr oifname "%5$s" dnat to %6$s
              }
              chain replying {
                type route hook output priority mangle; policy accept;
                ct direction reply ct mark & 0x%3$x == 0x%4$x meta mark set ct mark
              }
            }
            table netdev %1$s {
              map exits {
                type mark : ether_addr
              }
            }
            """.formatted(NAME, on.link, MARK_MASK, MARK, on.egressLink, on.egressAddress);
    }

    /**
     * A client may use the same source port towards two hosts, and both connections then have the same addresses and
     * ports here. Each host's connections are tracked in a separate zone, so the kernel sees two connections and gives
     * the later one another port. Their replies share one zone. A packet without a zone comes from another container
     * and is dropped, so services that publish a port cannot reach each other this way.
     */
    private static String zones(String link) {
        return """
            table ip %1$s {
              chain telling {
                type filter hook prerouting priority raw; policy accept;
                iifname "%2$s" ct original zone set ether saddr map @zones accept
                iifname "%2$s" drop
              }
            }
            """.formatted(NAME, link);
    }

    /**
     * Without zones, every packet of a client renews the mark. So a UDP client that a load balancer moves to another
     * host gets its answers through that host.
     */
    private static String oneZone(String link) {
        return """
            table ip %1$s {
              chain arriving {
                type filter hook prerouting priority mangle; policy accept;
                iifname "%2$s" ct direction original ct mark set ether saddr map @entries
                iifname "%2$s" ct direction original ct mark & 0x%3$x != 0x%4$x drop
              }
            }
            """.formatted(NAME, link, MARK_MASK, MARK);
    }

    /** The mark of the replies that return through a host. */
    public static int markOf(Ipv4 host) {
        return MARK | (host.bits() & ~MARK_MASK);
    }

    private static String mark(Ipv4 host) {
        return String.format("0x%08x", markOf(host));
    }
}
