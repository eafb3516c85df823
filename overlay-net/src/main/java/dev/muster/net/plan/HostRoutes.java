package dev.muster.net.plan;

import dev.muster.api.network.Subnet;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Which subnets of local bridges go together with the routes of a host. Pure. */
public record HostRoutes(List<Route> routes) {
    /** Wider routes stand for the default route: OpenVPN adds 0.0.0.0/1 and 128.0.0.0/1. */
    private static final int WIDEST_PREFIX = 8;

    private static final int WIDEST_LAN = 16;

    /** Room for 4,000 containers in each of more than 200 networks. */
    private static final int NETWORK_BITS = 20;

    /** A route; on-link: its destination is reached without a gateway. */
    public record Route(Subnet destination, boolean onLink) {}

    public HostRoutes {
        routes = routes.stream()
                .filter(route -> route.destination().prefixBits() >= WIDEST_PREFIX)
                .toList();
    }

    /** A network of this host inside the subnet: its addresses would be used twice. */
    public Optional<Subnet> conflict(Subnet subnet) {
        return inside(subnet).filter(Route::onLink).map(Route::destination).findFirst();
    }

    /** A network of this host that a bridge with this subnet would hide, as a whole or in part. The huge ones of clouds are mostly empty. */
    public Optional<Subnet> hidden(Subnet subnet) {
        return conflict(subnet)
                .or(() -> routes.stream()
                        .filter(Route::onLink)
                        .map(Route::destination)
                        .filter(network -> network.prefixBits() >= WIDEST_LAN && network.overlaps(subnet))
                        .findFirst());
    }

    /** Any route that overlaps the subnet: a part of its destination would be out of reach. */
    public Optional<Subnet> overlap(Subnet subnet) {
        return routes.stream().map(Route::destination).filter(subnet::overlaps).findFirst();
    }

    /** Whether the route to the subnet would win for all of its addresses. */
    public boolean allows(Subnet subnet) {
        return inside(subnet).findAny().isEmpty();
    }

    private Stream<Route> inside(Subnet subnet) {
        return routes.stream()
                .filter(route -> route.destination().overlaps(subnet)
                        && route.destination().prefixBits() >= subnet.prefixBits());
    }

    /** The same routes, and those to more networks of this host. */
    public HostRoutes plus(List<Subnet> more) {
        return new HostRoutes(Stream.concat(routes.stream(), more.stream().map(subnet -> new Route(subnet, true)))
                .toList());
    }

    /** A subnet for the egress bridge. */
    public Optional<Subnet> choose() {
        return choose(HostRoutes::candidates);
    }

    /**
     * A subnet for a bridge network.
     *
     * @param pools empty: the private subnets, in parts of /20
     */
    public Optional<Subnet> choose(List<AddressPool> pools) {
        var all = pools.isEmpty()
                ? candidates().map(base -> new AddressPool(base, NETWORK_BITS)).toList()
                : pools;
        return choose(() -> all.stream().flatMap(AddressPool::subnets));
    }

    /** The first subnet that no route overlaps, or else the first that only wider routes overlap. */
    private Optional<Subnet> choose(Supplier<Stream<Subnet>> candidates) {
        return candidates
                .get()
                .filter(subnet -> overlap(subnet).isEmpty())
                .findFirst()
                .or(() -> candidates.get().filter(this::allows).findFirst());
    }

    /** Private subnets outside of 10.0.0.0/8, where the overlay networks are. Home networks begin at 192.168.0.0. */
    private static Stream<Subnet> candidates() {
        return Stream.concat(
                        IntStream.rangeClosed(18, 31).mapToObj(second -> "172." + second + ".0.0/16"),
                        IntStream.range(1, 16).mapToObj(step -> "192.168." + (256 - 16 * step) + ".0/20"))
                .map(text -> Subnet.parse(text).orElseThrow());
    }
}
