package dev.muster.net.link;

import dev.muster.net.plan.InterfaceAddress;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.Mac;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * IPv6 on the host's links to containers. The bridges carry no neighbour discovery, so the host is told every neighbour.
 *
 * @param socket in the host's namespace
 */
public record HostIpv6(NetworkNamespace host, NetlinkSocket socket) {
    private static final String FORWARDING = "ipv6/conf/all/forwarding";

    public boolean hostHasIpv6() {
        return DerivedIpv6Requests.anyGlobalAddress(socket);
    }

    /** A host that forwards ignores its routers, and loses its default route, unless its links have accept_ra 2. */
    public void forward() {
        host.run(() -> {
            if (Sysctl.read(FORWARDING).equals(Optional.of("0"))) {
                Stream.concat(Stream.of("default"), Links.list(socket).stream().map(Links.Link::name))
                        .map(link -> "ipv6/conf/" + link + "/accept_ra")
                        .filter(setting -> Sysctl.read(setting).equals(Optional.of("1")))
                        .forEach(setting -> Sysctl.write(setting, 2));
                Sysctl.write(FORWARDING, 1);
            }
        });
    }

    /** Gives a link its address and exactly these neighbours. */
    public void connect(String name, InterfaceAddress own, Map<Ipv4, Mac> neighbours) {
        var link = Links.find(socket, name);
        if (link.isEmpty() || !host.call(() -> Ipv6Requests.enable(name))) {
            return;
        }
        int index = link.get().index();
        var known = DerivedIpv6Requests.neighbours(socket, index);
        var requests = new ArrayList<>(List.of(DerivedIpv6Requests.address(index, own)));
        known.stream()
                .filter(address -> !neighbours.containsKey(address))
                .forEach(address -> requests.add(DerivedIpv6Requests.removeNeighbour(index, address)));
        neighbours.forEach((address, mac) -> {
            if (!known.contains(address)) {
                requests.add(DerivedIpv6Requests.neighbour(index, address, mac));
            }
        });
        socket.execute(requests);
        Ipv6Requests.awaitAddresses(socket, other -> other == index);
    }

    public boolean isConnected(String link) {
        return host.call(() -> Sysctl.read("ipv6/conf/" + link + "/disable_ipv6"))
                .equals(Optional.of("0"));
    }

    public void disconnect(String link) {
        host.run(() -> Sysctl.writeIfPresent("ipv6/conf/" + link + "/disable_ipv6", 1));
    }
}
