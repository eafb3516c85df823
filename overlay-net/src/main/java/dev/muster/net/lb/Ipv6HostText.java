package dev.muster.net.lb;

import dev.muster.net.plan.DerivedIpv6;
import java.util.Optional;

/**
 * The host's table for IPv6. Connections to published ports pass our links, and those from the egress bridge to the
 * outside. Containers do not reach their own host over IPv6. Pure text.
 */
record Ipv6HostText(String name) implements WrittenTable.Text<HostTable.State> {
    @Override
    public String whole(HostTable.State state) {
        var ports = new PortRules(IpVersion.V6, name);
        var links =
                "{ \"" + state.frame().egressLink() + "\", \"" + state.frame().ingressLink() + "\" }";
        return """
                table ip6 %1$s
                delete table ip6 %1$s
                %3$s
                table ip6 %1$s {
                    set closed { type inet_service; }
                    chain arriving {
                        type nat hook prerouting priority -101; policy accept;
                        iifname != %2$s ip6 saddr != fe80::/10 fib daddr type local goto local
                    }
                    chain originating {
                        type nat hook output priority -101; policy accept;
                        ip6 daddr != { ::1, fe80::/10 } fib daddr type local goto local
                    }
                    chain intruding {
                        type filter hook input priority filter - 10; policy accept;
                        ct state established,related accept
                        iifname %2$s reject with icmpv6 type admin-prohibited
                        goto refusing
                    }
                    chain passing {
                        type filter hook forward priority filter - 10; policy accept;
                        oifname %2$s tcp flags syn / syn,rst tcp option maxseg size set rt mtu
                        ct status dnat accept
                        oifname "%5$s" ct state established,related accept
                        iifname "%5$s" tcp dport @closed goto refused
                        iifname "%5$s" oifname != %2$s accept
                        iifname %2$s ct state new reject with icmpv6 type admin-prohibited
                        iifname %2$s drop
                        oifname %2$s drop
                    }
                    chain leaving {
                        type nat hook postrouting priority 99; policy accept;
                        ip6 saddr %6$s oifname != "%5$s" masquerade
                    }
                }
                %4$s
                """.formatted(
                        name,
                        links,
                        ports.frame(state.frame().ingressLink()),
                        changes(state.emptied(), state).orElseThrow(),
                        state.frame().egressLink(),
                        DerivedIpv6.text(state.frame().egress().subnet()));
    }

    @Override
    public Optional<String> changes(HostTable.State before, HostTable.State after) {
        var text = new StringBuilder();
        SetText.follow(text, "ip6 " + name + " closed", before.closed(), after.closed(), HostTable.Target::portText);
        return Optional.of(text + new PortRules(IpVersion.V6, name).changes(before, after));
    }
}
