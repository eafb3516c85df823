package dev.muster.manager.route;

import com.google.protobuf.ByteString;
import dev.muster.api.CertificateIssuer;
import dev.muster.api.HostCertificate;
import dev.muster.api.Route;
import dev.muster.manager.state.ClusterState;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the certificate of a route. Pure. */
public final class HostCertificates {
    /** The id of the account with the ACME authority. */
    public static final String ACME = "acme";

    /** The id of the private root. */
    public static final String INTERNAL = "internal";

    private HostCertificates() {}

    /** The id of the stored certificate; empty if the cluster has none to get for this route. */
    public static Optional<String> id(Route route) {
        return switch (route.getTls()) {
            case AUTO -> Optional.of(ACME + ":" + route.getHost());
            case INTERNAL -> Optional.of(INTERNAL + ":" + route.getHost());
            case OFF, SECRET, UNRECOGNIZED -> Optional.empty();
        };
    }

    public static String host(String id) {
        return id.substring(id.indexOf(':') + 1);
    }

    /** For a route {@linkplain VirtualHosts#routes in force}. Its chain is empty if there is no certificate. */
    public static HostCertificate of(ClusterState state, Route route) {
        return route.getTls() == Route.Tls.SECRET
                ? RouteSecrets.certificate(state, route)
                : id(route)
                        .map(id -> state.certificates().get(id))
                        .map(stored -> withoutOutdatedProblem(state, stored))
                        .orElse(HostCertificate.getDefaultInstance());
    }

    public static CertificateIssuer issuer(ClusterState state, String id) {
        return state.issuers().getOrDefault(id, CertificateIssuer.getDefaultInstance());
    }

    /** The leader clears the problem only after the change of the settings, which others may see first. */
    private static HostCertificate withoutOutdatedProblem(ClusterState state, HostCertificate stored) {
        return stored.getProblem().isEmpty()
                        || stored.getSettings().isEmpty()
                        || stored.getSettings().equals(settingsDigest(state))
                ? stored
                : stored.toBuilder().clearProblem().build();
    }

    /** Changes with each setting on which the outcome of an order depends. */
    public static String settingsDigest(ClusterState state) {
        var routes = RouteNodes.settings(state);
        var secret = Stream.of(routes.getAcme().getDnsSecret(), routes.getAcme().getEabSecret())
                .flatMap(name -> state.secretNamed(name).stream())
                .map(one -> one.getId() + " " + one.getMeta().getVersion())
                .collect(Collectors.joining(" "));
        var bytes = routes.toBuilder().clearDashboard().build().toByteString().concat(ByteString.copyFromUtf8(secret));
        return UUID.nameUUIDFromBytes(bytes.toByteArray()).toString();
    }
}
