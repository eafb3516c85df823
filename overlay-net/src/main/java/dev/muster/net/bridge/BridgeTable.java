package dev.muster.net.bridge;

import dev.muster.net.lb.HostTable;
import dev.muster.net.lb.SetText;
import dev.muster.net.lb.SlotsText;
import dev.muster.net.lb.WrittenTable;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.plan.DerivedIpv6;
import java.util.ArrayList;
import java.util.Set;
import java.util.SortedMap;

/**
 * The table of the host's bridge networks, for both versions of IP. It closes them to each other and to the outside,
 * except for published ports, and gives their containers the host's address. Its guards are those that the
 * {@link HostTable} has for the egress bridge. Containers do not appear in it. Pure text.
 */
public final class BridgeTable {
    private BridgeTable() {}

    /**
     * The content of the table.
     *
     * @param networks by the names of their bridges; not empty
     * @param closed TCP endpoints of hosts that no container reaches
     */
    public record State(SortedMap<String, BridgeNetwork> networks, int tunnelPort, Set<HostTable.Target> closed) {}

    public static WrittenTable<State> open(NetworkNamespace host, String name) {
        return new WrittenTable<>(host, "inet " + name, state -> whole(name, state));
    }

    /** With br_netfilter, frames between two containers of one network pass the chain "passing" too, so they leave it first. */
    private static String whole(String name, State state) {
        var text = new StringBuilder("""
            table inet %1$s
            delete table inet %1$s
            table inet %1$s {
              set bridges { type ifname; }
              set within { type ifname . ifname; }
              set internal { type ifname; }
              set closed { type ipv4_addr . inet_service; }
              set closedports { type inet_service; }
              chain refused {
                reject with tcp reset
              }
              chain guarding {
                udp dport %2$d drop
                ip daddr . tcp dport @closed goto refused
                meta nfproto ipv6 tcp dport @closedports goto refused
              }
              chain screening {
                type filter hook prerouting priority raw; policy accept;
                ip daddr 127.0.0.0/8 iifname @bridges drop
                ip saddr 127.0.0.0/8 iifname @bridges drop
              }
              chain entering {
                type filter hook input priority filter - 10; policy accept;
                iifname @bridges goto guarding
              }
              chain passing {
                type filter hook forward priority filter - 10; policy accept;
                iifname . oifname @within accept
                iifname @internal drop
                oifname @internal drop
                iifname @bridges jump guarding
                oifname != @bridges accept
                ct state established,related accept
                ct status dnat accept
                drop
              }
              chain leaving {
                type nat hook postrouting priority 99; policy accept;
                ip saddr 127.0.0.0/8 oifname @bridges masquerade
              }
            }
            """.formatted(name, state.tunnelPort));
        var table = "inet " + name;
        state.networks.forEach((link, network) -> network(text, table, '"' + link + '"', network));
        SetText.follow(text, table + " closed", Set.of(), state.closed, HostTable.Target::text);
        SetText.follow(text, table + " closedports", Set.of(), state.closed, HostTable.Target::portText);
        return text.toString();
    }

    /** A connection to a published port is masqueraded within the network too, so that its replies pass the host. */
    private static void network(StringBuilder text, String table, String link, BridgeNetwork network) {
        SlotsText.line(text, "add element " + table + " bridges { " + link + " }");
        if (network.icc()) {
            SlotsText.line(text, "add element " + table + " within { " + link + " . " + link + " }");
        }
        if (network.internal()) {
            SlotsText.line(text, "add element " + table + " internal { " + link + " }");
            return;
        }
        var sources = new ArrayList<String>();
        for (var subnet : network.subnets().all()) {
            sources.add("ip saddr " + subnet);
            sources.add("ip6 saddr " + DerivedIpv6.text(subnet));
        }
        network.subnet6().ifPresent(subnet -> sources.add("ip6 saddr " + subnet));
        for (var source : sources) {
            var rule = "add rule " + table + " leaving " + source;
            SlotsText.line(text, rule + " ct status dnat masquerade");
            if (network.masquerades()) {
                SlotsText.line(text, rule + " oifname != " + link + " masquerade");
            }
        }
    }
}
