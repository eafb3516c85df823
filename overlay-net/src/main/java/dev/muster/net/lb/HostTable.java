package dev.muster.net.lb;

import static dev.muster.net.lb.SlotsText.line;

import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.plan.Balance;
import dev.muster.net.plan.InterfaceAddress;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.PublishedPort;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The host's own table. It sends published ports to tasks on the ingress network, keeping the client's address, and
 * host-mode ports to containers of this node. Containers reach the outside with the host's address.
 *
 * <p>It drops only packets to and from our own two links, and leaves other traffic alone. From the ingress network it
 * accepts only replies and probes, so containers there can neither reach the host nor route through it. Endpoints that
 * daemons serve to users are closed to containers, on this host and on others, where the packets would arrive with this
 * host's address.
 */
public final class HostTable {
    private HostTable() {}

    /** An address with a port: the target of a host-mode port or of a probe, or a closed endpoint. */
    public record Target(Ipv4 address, int port) {
        public String text() {
            return address + " . " + port;
        }

        /** Over IPv6 a closed endpoint is closed on all addresses, because those of its host are not known. */
        public String portText() {
            return Integer.toString(port);
        }
    }

    /** A container on the egress bridge that may call another one there. */
    public record Link(Ipv4 from, Ipv4 to) {}

    /**
     * The settings whose change rewrites the whole table.
     *
     * @param egress the egress bridge's address and subnet
     * @param tunnelPort UDP port of the tunnels between hosts
     * @param untracked the host's address for the tunnels, if their packets skip connection tracking
     */
    public record Frame(
            String egressLink, InterfaceAddress egress, String ingressLink, int tunnelPort, Optional<Ipv4> untracked) {}

    /**
     * The content of the table.
     *
     * @param peers underlay addresses of all hosts whose tunnels lead here
     * @param mesh published port → tasks' addresses on the ingress network; without tasks: refused
     * @param hostPorts host-mode ports of this node's containers
     * @param addressed ports of either kind that are open on one address only
     * @param closed TCP endpoints of hosts that no container of this node reaches
     */
    public record State(
            Frame frame,
            SortedSet<Ipv4> peers,
            Balance<PublishedPort> mesh,
            SortedMap<PublishedPort, Target> hostPorts,
            Map<PublishedPort, String> addressed,
            Set<Target> closed,
            Set<Link> links) {

        State emptied() {
            return new State(frame, new TreeSet<>(), Balance.empty(), new TreeMap<>(), Map.of(), Set.of(), Set.of());
        }
    }

    /** Opens the table with this name in the family ip. */
    public static WrittenTable<State> open(NetworkNamespace host, String name) {
        return new WrittenTable<>(host, "ip " + name, new Text(name));
    }

    /** The table that serves the same ports over IPv6. */
    public static WrittenTable<State> openIpv6(NetworkNamespace host, String name) {
        return new WrittenTable<>(host, "ip6 " + name, new Ipv6HostText(name));
    }

    private record Text(String name) implements WrittenTable.Text<State> {
        @Override
        public String whole(State state) {
            return HostTable.whole(name, state);
        }

        @Override
        public Optional<String> changes(State before, State after) {
            return before.frame.equals(after.frame)
                    ? Optional.of(HostTable.changes(name, before, after))
                    : Optional.empty();
        }
    }

    static String whole(String name, State state) {
        var text = new StringBuilder();
        line(text, "table ip " + name);
        line(text, "delete table ip " + name);
        text.append(new PortRules(IpVersion.V4, name).frame(state.frame.ingressLink))
                .append(frame(name, state.frame))
                .append(guards(name, state.frame))
                .append(state.frame
                        .untracked
                        .map(own -> untracked(name, own, state.frame.tunnelPort))
                        .orElse(""));

        return text.append(changes(name, state.emptied(), state)).toString();
    }

    /**
     * A reply to a packet that the host itself sent goes to the masqueraded address. The chain "arriving" leaves out
     * 127.0.0.0/8: a neighbour could send such a packet, and the kernel would check its destination only after the
     * translation.
     */
    private static String frame(String name, Frame frame) {
        return """
            table ip %1$s {
              set closed {
                type ipv4_addr . inet_service
              }
              set links {
                type ipv4_addr . ipv4_addr
              }
              chain arriving {
                type nat hook prerouting priority -101; policy accept;
                iifname != "%4$s" ip daddr != 127.0.0.0/8 fib daddr type local goto local
              }
              chain originating {
                type nat hook output priority -101; policy accept;
                fib daddr type local goto local
              }
              chain passing {
                type filter hook forward priority filter - 10; policy accept;
                iifname "%2$s" ip daddr . tcp dport @closed goto refused
                oifname "%4$s" tcp flags syn / syn,rst tcp option maxseg size set rt mtu
                oifname "%4$s" ct status dnat accept
                oifname "%4$s" drop
                iifname "%4$s" ct state established,related accept
                iifname "%4$s" drop
                oifname "%2$s" ct status dnat accept
                oifname "%2$s" ct state established,related accept
                oifname "%2$s" iifname "%2$s" ip saddr . ip daddr @links accept
                oifname "%2$s" drop
              }
              chain leaving {
                type nat hook postrouting priority 99; policy accept;
                ip saddr %3$s ip saddr != %5$s masquerade
                ip saddr 127.0.0.0/8 oifname { "%2$s", "%4$s" } masquerade
              }
            }
            """.formatted(name, frame.egressLink, frame.egress.subnet(), frame.ingressLink, frame.egress.address());
    }

    /**
     * A container's packet for 127.0.0.0/8 must not pass, although route_localnet is on. A sender that reaches the
     * tunnel port would be on every network. So only the cluster's hosts may send to it, and containers may not,
     * because their packets carry their host's address. The probes of a port check go on to its {@link PortProbeTable}.
     *
     * <p>All packets of the tunnels pass these chains, so each hook has one chain, which they leave early.
     */
    private static String guards(String name, Frame frame) {
        return """
            table ip %1$s {
              set peers {
                type ipv4_addr
              }
              chain screening {
                type filter hook prerouting priority raw; policy accept;
                ip daddr 127.0.0.0/8 iifname { "%2$s", "%4$s" } drop
                iifname "%2$s" udp dport %3$d drop
              }
              chain intruding {
                icmp type echo-request accept
                ct state new,untracked drop
              }
              chain entering {
                type filter hook input priority filter - 10; policy accept;
                iifname "%4$s" jump intruding
                udp dport %3$d ip saddr @peers accept
                udp dport %3$d %5$s accept
                udp dport %3$d drop
                iifname "%2$s" ip daddr . tcp dport @closed goto refused
                goto refusing
              }
            }
            """.formatted(name, frame.egressLink, frame.tunnelPort, frame.ingressLink, PortProbeTable.EXPECTED);
    }

    /** Exempts the tunnels' packets from connection tracking, which none of our rules needs for them. */
    private static String untracked(String name, Ipv4 own, int port) {
        return """
            table ip %1$s {
              chain screening {
                ip daddr %3$s udp dport %2$d notrack
              }
              chain tunnelling {
                type filter hook output priority raw; policy accept;
                udp dport %2$d notrack
              }
            }
            """.formatted(name, port, own);
    }

    static String changes(String name, State before, State after) {
        var text = new StringBuilder();
        SetText.follow(text, "ip " + name + " peers", before.peers, after.peers, Ipv4::toString);
        SetText.follow(text, "ip " + name + " closed", before.closed, after.closed, Target::text);
        SetText.follow(text, "ip " + name + " links", before.links, after.links, link -> link.from + " . " + link.to);
        return text + new PortRules(IpVersion.V4, name).changes(before, after);
    }
}
