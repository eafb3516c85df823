package dev.muster.node.api;

import dev.muster.api.Cluster;
import dev.muster.docker.request.VersionNegotiation;
import dev.muster.http.HttpServer;
import dev.muster.manager.control.gate.CertifiedCallers;
import dev.muster.manager.control.gate.Gate;
import dev.muster.manager.security.trust.ApiSigner;
import dev.muster.manager.state.ClusterStates;
import dev.muster.node.host.Host;
import dev.muster.node.member.ClusterPart;
import dev.muster.node.metrics.MetricsRoutes;
import dev.muster.pki.ClientTrust;
import dev.muster.pki.NodeIdentity;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The API over TCP, served by one manager. Each request is authorized against the cluster state, and running requests
 * of a removed client are ended. One thread maintains the listener.
 */
final class CertifiedListener implements AutoCloseable {
    private final Gate access;
    private final HttpServer http;
    private final ListenerCertificate certificate;

    CertifiedListener(
            Host host,
            ClusterPart part,
            NodeIdentity node,
            ClusterStates states,
            MetricsRoutes metrics,
            Supplier<String> problem) {
        InstantSource clock = host.sources().clock();
        var callers = new CertifiedCallers(states::current, clock);
        var clients = new ClientTrust(
                node.clusterId(),
                () -> states.current().cluster().map(ApiSigner::roots).orElse(List.of()),
                callers::knows,
                clock);
        this.certificate = new ListenerCertificate(host, node, Optional.of(clients));
        this.access = ApiRoutes.access(callers, host, part);
        this.http = new HttpServer(new VersionNegotiation(
                ApiRoutes.overTcp(access, host, part, metrics, problem),
                host.build().version()));
    }

    /** The port is open when this returns. A failure leaves nothing behind. */
    void open(Cluster cluster, InetSocketAddress address) {
        try {
            follow(cluster);
            http.listen(address, certificate::tls);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Applies the cluster's current settings. */
    void follow(Cluster cluster) {
        access.closeUnauthorized();
        certificate.follow(cluster);
    }

    @Override
    public void close() {
        http.close();
    }
}
