package dev.muster.net.lb;

import java.util.Optional;

/**
 * The host's table for IPv6. Only connections to published ports pass our links: containers cannot open connections
 * over IPv6. Pure text.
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
                        oifname %2$s drop
                        iifname %2$s ct state new reject with icmpv6 type admin-prohibited
                        iifname %2$s drop
                    }
                }
                %4$s
                """.formatted(
                        name, links, ports.frame(state.frame().ingressLink()), ports.changes(state.emptied(), state));
    }

    @Override
    public Optional<String> changes(HostTable.State before, HostTable.State after) {
        return Optional.of(new PortRules(IpVersion.V6, name).changes(before, after));
    }
}
