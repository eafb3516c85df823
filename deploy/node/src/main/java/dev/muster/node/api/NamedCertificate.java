package dev.muster.node.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.muster.api.HostCertificate;
import dev.muster.api.Route;
import dev.muster.api.Timestamps;
import dev.muster.manager.route.HostCertificates;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.index.RouteIndex;
import dev.muster.pki.ApiCertificates.Server;
import dev.muster.pki.GivenCertificate;
import dev.muster.pki.PkiFailure;
import io.netty.handler.ssl.SslContext;
import java.time.Instant;
import java.util.Optional;

/** The certificate for the name of {@code --dashboard-name}. One thread updates it, any thread may read. */
final class NamedCertificate {
    record Served(Route route, HostCertificate source, Server server) {}

    private volatile Optional<Served> served = Optional.empty();
    private volatile String problem = "";

    void follow(ClusterState state, Instant now) {
        var routes = state.routes().ofService(RouteIndex.DASHBOARD);
        try {
            served = routes.stream().findFirst().map(route -> read(route, HostCertificates.of(state, route), now));
            problem = "";
        } catch (PkiFailure e) {
            served = Optional.empty();
            problem = routes.getFirst().getHost() + " has no usable certificate: " + e.getMessage();
        }
    }

    private Served read(Route route, HostCertificate source, Instant now) {
        if (source.getChainPem().isEmpty()) {
            throw new PkiFailure(source.getProblem().isEmpty() ? "it has not been issued yet" : source.getProblem());
        }
        return served.filter(known -> known.route().equals(route)
                        && known.source().equals(source)
                        && now.isBefore(Timestamps.instant(source.getExpiresAt())))
                .orElseGet(() -> new Served(
                        route,
                        source,
                        GivenCertificate.read(
                                source.getChainPem().getBytes(UTF_8),
                                source.getKeyPem().getBytes(UTF_8),
                                now)));
    }

    /** Empty unless there is a name with a valid certificate. */
    Optional<Served> served() {
        return served;
    }

    /** For a client that asks for this name. */
    Optional<SslContext> tls(String name) {
        return served.filter(one -> one.route().getHost().equals(name))
                .map(one -> one.server().tls());
    }

    /** Why the name has no certificate; empty if it has one, or if there is no name. */
    String problem() {
        return problem;
    }
}
