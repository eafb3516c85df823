package dev.muster.worker.address;

import dev.muster.api.FloatingAddress;
import dev.muster.api.FloatingAddress.Candidate;
import dev.muster.api.Ids;
import dev.muster.api.check.AddressSyntax;
import dev.muster.api.check.SpecFailure;
import dev.muster.api.text.ShownText;
import dev.muster.net.link.HostInterfaces;
import dev.muster.net.link.HostInterfaces.Assigned;
import dev.muster.net.link.HostInterfaces.Interface;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A floating address on this host's links. All its texts are checked, so they may be written into configurations.
 *
 * @param dataLink the link on which the candidates reach each other
 */
record Placement(FloatingAddress address, Candidate own, Interface dataLink, List<OnLink> ips) {
    private static final Pattern LINK_NAME = Pattern.compile("[A-Za-z0-9_.-]{1,15}");

    /** @param neighbour the host's own address in that subnet; empty: it has none, and a hook brings the packets */
    record OnLink(InetAddress ip, Interface link, Optional<InetAddress> neighbour) {
        String text() {
            return AddressSyntax.text(ip);
        }
    }

    /** Says what this host lacks, with the remedy. */
    static final class Unable extends RuntimeException {
        Unable(String problem) {
            super(problem);
        }
    }

    /**
     * Throws {@link Unable}.
     *
     * @param prefix starts the names of Muster's own links
     */
    static Placement of(
            FloatingAddress address, Candidate own, HostInterfaces host, List<Assigned> assigned, String prefix) {
        requireValid(address);
        var dataPath = InetAddress.ofLiteral(own.getDataPathAddress());
        var dataLink = assigned.stream()
                .filter(one -> one.address().equals(dataPath) && !one.isOnLoopback())
                .findFirst()
                .map(one -> named(link(host, one.link())))
                .orElseThrow(() -> new Unable("no link has the data path address " + own.getDataPathAddress()));
        var ips = new ArrayList<OnLink>();
        for (var text : address.getSpec().getAddressesList()) {
            var ip = InetAddress.ofLiteral(text);
            var neighbour = assigned.stream()
                    .filter(one -> !one.isOnLoopback() && !one.isSingle() && one.hasInSubnet(ip))
                    .filter(one -> !link(host, one.link()).name().startsWith(prefix + "-"))
                    .max(Comparator.comparingInt(Assigned::prefixBits));
            if (neighbour.filter(one -> one.reserves(ip)).isPresent()) {
                throw new Unable(text + " is the network or broadcast address of its subnet: choose another one");
            }
            if (neighbour.isEmpty() && address.getSpec().getHook().isEmpty()) {
                throw new Unable(
                        "no link is in the subnet of " + text
                                + ": choose an address in the nodes' subnet, other nodes with --constraint, or for a cloud's address a --hook");
            }
            int link = neighbour.isPresent()
                    ? neighbour.get().link()
                    : host.defaultLink(ip).orElse(dataLink.index());
            ips.add(new OnLink(ip, named(link(host, link)), neighbour.map(Assigned::address)));
        }
        return new Placement(address, own, dataLink, List.copyOf(ips));
    }

    private static void requireValid(FloatingAddress address) {
        var addresses = Stream.concat(
                address.getCandidatesList().stream().map(Candidate::getDataPathAddress),
                address.getFormerHoldersList().stream().flatMap(former -> former.getLinkAddressesList().stream()));
        try {
            AddressSyntax.normal(address.getSpec());
        } catch (SpecFailure e) {
            throw new Unable(String.valueOf(e.getMessage()));
        }
        if (!Ids.isId(address.getId())
                || address.getRouterId() != (address.getRouterId() & 0xff)
                || address.getCandidatesList().stream().anyMatch(one -> AddressSyntax.isIpv6(one.getDataPathAddress()))
                || !addresses.allMatch(text -> AddressSyntax.literal(text).isPresent())) {
            throw new Unable("the managers have sent an address that is not valid");
        }
    }

    private static Interface link(HostInterfaces host, int index) {
        return host.link(index).orElseThrow(() -> new Unable("the link that it needs has just been removed"));
    }

    private static Interface named(Interface link) {
        if (!LINK_NAME.matcher(link.name()).matches()) {
            throw new Unable(
                    "the name of the link " + ShownText.line(link.name()) + " has special characters: rename it");
        }
        return link;
    }

    /** The data path addresses of the other candidates. */
    List<String> peers() {
        return address.getCandidatesList().stream()
                .map(Candidate::getDataPathAddress)
                .filter(peer -> !peer.equals(own.getDataPathAddress()))
                .toList();
    }

    /** Whether this host may still have connections to the address. */
    boolean isFormerHolder() {
        return address.getFormerHoldersList().stream()
                .anyMatch(one -> one.getNodeId().equals(own.getNodeId()));
    }

    /** The address that VRRP itself moves. It needs an IPv4 one, also where the user has given none. */
    String marker() {
        return "127.112.0." + address.getRouterId();
    }

    /** Whether keepalived has given this host the address. */
    boolean isHeld(List<Assigned> assigned) {
        var marker = InetAddress.ofLiteral(marker());
        return assigned.stream().anyMatch(one -> one.address().equals(marker))
                && ips.stream()
                        .allMatch(ip ->
                                assigned.stream().anyMatch(one -> one.address().equals(ip.ip) && !one.isOnLoopback()));
    }

    /** A link that keepalived waits for. */
    Optional<Interface> deadLink() {
        return Stream.concat(Stream.of(dataLink), ips.stream().map(OnLink::link))
                .filter(link -> !link.running())
                .findFirst();
    }
}
