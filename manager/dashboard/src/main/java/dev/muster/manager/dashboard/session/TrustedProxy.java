package dev.muster.manager.dashboard.session;

import dev.muster.api.Network;
import dev.muster.api.Node;
import dev.muster.api.network.Subnet;
import dev.muster.api.text.ShownText;
import dev.muster.http.Exchange;
import dev.muster.http.HttpCaller;
import dev.muster.http.HttpFailure;
import dev.muster.manager.state.ClusterState;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A proxy in front of the dashboard that authenticates users and names them in headers. It is recognized by its address
 * and, if containers may have the same address, by a secret. Any thread.
 *
 * @param ranges the proxy's addresses
 * @param secret the secret that the proxy must send; absent if its address is enough
 * @param proven whether these identify the proxy safely (see {@link #problem}); if not, nobody can sign in by name
 * @param ownContainers the subnet in which this host's containers reach their host
 */
public record TrustedProxy(
        List<Subnet> ranges,
        Optional<Supplier<String>> secret,
        BooleanSupplier proven,
        GroupRoles roles,
        String ownContainers) {
    private static final String SECRET = "Muster-Proxy-Secret";

    /** Any process on a host can connect from these addresses. */
    private static final List<String> LOOPBACK = List.of("127.0.0.0/8", "::1");

    public TrustedProxy {
        ranges = List.copyOf(ranges);
    }

    /** Whether a connection from this address may be from the proxy. */
    public boolean isAt(String address) {
        return ranges.stream().anyMatch(range -> range.containsAddress(address));
    }

    /** Whether the request comes from the proxy. Only then are its headers trusted. */
    boolean sends(Exchange exchange) {
        return isAt(exchange.address())
                && proven.getAsBoolean()
                && secret.map(expected -> Sessions.same(
                                expected.get(), exchange.header(SECRET).orElse("")))
                        .orElse(true);
    }

    /** The client's address. The proxy adds the last entry; the client may have forged the earlier ones. */
    String client(Exchange exchange) {
        return words(exchange, "X-Forwarded-For")
                .filter(address -> !isAt(address))
                .reduce((_, last) -> last)
                .filter(address -> Subnet.parseAny(address).isPresent())
                .orElseGet(exchange::address);
    }

    /**
     * Returns the person that the proxy names; empty if it names nobody.
     *
     * @throws HttpFailure if the headers cannot be trusted, or the person has no role here
     */
    Optional<HttpCaller> person(Exchange exchange) {
        List<String> names = exchange.headers("Remote-User");
        if (names.size() > 1) {
            throw new HttpFailure(
                    400, "there are two headers Remote-User: the proxy has to replace the one that a client sends");
        }
        return names.stream().filter(name -> !name.isBlank()).findFirst().map(name -> {
            String shown = ShownText.line(name.strip());
            return roles.of(words(exchange, "Remote-Groups").toList())
                    .map(role -> new HttpCaller("proxy:" + shown, role, client(exchange)))
                    .orElseThrow(() -> new HttpFailure(
                            403, shown + " is in no group that has a role here (musterd --dashboard-group)"));
        });
    }

    private static Stream<String> words(Exchange exchange, String header) {
        return exchange.headers(header).stream()
                .flatMap(value -> Arrays.stream(value.split(",", -1)))
                .map(String::strip)
                .filter(word -> !word.isEmpty());
    }

    /**
     * Why the address is not enough to identify the proxy, with a remedy; empty if it is enough, or the proxy has a
     * secret.
     */
    public Optional<String> problem(ClusterState state) {
        if (secret.isPresent()) {
            return Optional.empty();
        }
        Stream<String> nodes = state.nodes().values().stream().flatMap(TrustedProxy::addresses);
        Stream<String> networks = state.networks().values().stream().flatMap(TrustedProxy::subnets);
        return Stream.of(LOOPBACK.stream(), Stream.of(ownContainers), nodes, networks)
                .flatMap(all -> all)
                .filter(this::overlaps)
                .findFirst()
                .map(taken -> "--dashboard-proxy: " + taken + " is in the range, and containers or other programs of a"
                        + " node can have such an address. Specify the proxy's own address, or give the proxy a secret"
                        + " with --dashboard-proxy-secret");
    }

    private boolean overlaps(String other) {
        return Subnet.parseAny(other)
                .filter(taken -> ranges.stream().anyMatch(range -> range.overlaps(taken)))
                .isPresent();
    }

    private static Stream<String> addresses(Node node) {
        String manager = node.getManagerStatus().getAddress();
        return Stream.of(node.getStatus().getAddress(), manager.substring(0, Math.max(0, manager.lastIndexOf(':'))));
    }

    private static Stream<String> subnets(Network network) {
        return network.getIpam().getConfigsList().stream().map(config -> config.getSubnet());
    }
}
