package dev.muster.worker.address;

import dev.muster.api.FloatingAddress.Candidate;
import dev.muster.api.FloatingAddress.FormerHolder;
import dev.muster.api.check.AddressSyntax;
import dev.muster.net.lb.WrittenTable;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The nftables rules that keep connections open when an address moves. A TCP packet that belongs to no connection of
 * this host is passed to the newest former holder, and from there to ever older ones. The oldest resets the connection
 * if it does not know it either. A low hop limit marks a packet that was passed on, so none goes in a circle. Pure.
 *
 * @param family {@code ip} or {@code ip6}
 */
record HandoverRules(String family, String name) implements WrittenTable.Text<String> {
    /** More than the candidates and the way to a task need, and far less than clients' packets have left. */
    private static final int PASSED_ON = 16;

    @Override
    public String whole(String rules) {
        var removal = "table %1$s %2$s\ndelete table %1$s %2$s\n".formatted(family, name);
        return rules.isEmpty() ? removal : removal + """
                table %s %s {
                  chain arriving {
                    type filter hook prerouting priority mangle; policy accept;
                %s  }
                }
                """.formatted(family, name, rules.indent(4));
    }

    /** Empty if this family needs no table. Former holders at a lost address are left out. */
    String rules(List<Placement> placements, Set<InetAddress> lost) {
        var rules = new StringBuilder();
        for (var placement : placements) {
            if (isIpv4()) {
                // A container's packets leave with its host's address, so the others would take its VRRP for the
                // host's.
                rules.append("ip protocol 112 ip daddr { %s } iifname != \"%s\" drop\n"
                        .formatted(
                                placement.address().getCandidatesList().stream()
                                        .map(Candidate::getDataPathAddress)
                                        .distinct()
                                        .collect(Collectors.joining(", ")),
                                placement.dataLink().name()));
            }
            placement.ips().stream()
                    .filter(ip -> isOfFamily(ip.text()))
                    .forEach(ip -> rules.append(rules(placement, ip, lost)));
        }
        return rules.toString();
    }

    private String rules(Placement placement, Placement.OnLink ip, Set<InetAddress> lost) {
        // Only a fenced host has the address on no link. This also ends the connections that it has translated.
        var rules = new StringBuilder("%s daddr %s iifname \"%s\" fib daddr type != local drop\n"
                .formatted(family, ip.text(), ip.link().name()));
        // Also without former holders: it makes the kernel track the connections from their start.
        rules.append("%s daddr %s ct state established accept\n".formatted(family, ip.text()));
        var unknown = "%s daddr %s iifname \"%s\" tcp flags & (syn|ack) != syn ct state new,invalid "
                .formatted(family, ip.text(), ip.link().name());
        var hops = isIpv4() ? "ip ttl" : "ip6 hoplimit";
        var formers = placement.address().getFormerHoldersList();
        Predicate<FormerHolder> other =
                former -> !former.getNodeId().equals(placement.own().getNodeId());
        var pass = "dup to %s device \"" + ip.link().name() + "\" drop\n";
        newest(formers.stream().filter(other), lost)
                .ifPresent(to -> rules.append(unknown + hops + " > " + PASSED_ON + " " + hops + " set " + PASSED_ON
                        + " " + pass.formatted(to)));
        if (!formers.stream().allMatch(other)) {
            newest(formers.stream().takeWhile(other), lost).ifPresent(to -> rules.append(unknown + pass.formatted(to)));
        }
        return rules.toString();
    }

    private Optional<String> newest(Stream<FormerHolder> formers, Set<InetAddress> lost) {
        return formers.flatMap(former -> former.getLinkAddressesList().stream())
                .filter(address -> isOfFamily(address) && !lost.contains(InetAddress.ofLiteral(address)))
                .reduce((_, later) -> later);
    }

    private boolean isOfFamily(String address) {
        return AddressSyntax.isIpv6(address) != isIpv4();
    }

    private boolean isIpv4() {
        return family.equals("ip");
    }
}
