package dev.muster.node.api;

import dev.muster.api.Cluster;
import dev.muster.manager.ManagerFailure;
import dev.muster.manager.security.trust.TrustFailure;
import dev.muster.manager.state.ClusterStates;
import dev.muster.node.host.Host;
import dev.muster.node.host.HostPort;
import dev.muster.node.member.ClusterPart;
import dev.muster.node.member.Member;
import dev.muster.node.metrics.MetricsRoutes;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.Optional;

/**
 * Serves the API over TCP ({@code --docker-addr}) while this node is a manager. Other nodes do not know which
 * certificates are revoked. A failure is logged once and retried.
 */
public final class RemoteApi implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(RemoteApi.class.getName());

    private static final int DOCKERS_PORT = 2376;

    private final Host host;
    private final ClusterPart part;
    private final Optional<InetSocketAddress> address;
    private final MetricsRoutes metrics;
    private final ManagerComponent component;
    private final Optional<OwnAuthorityListener> ownAuthority;
    private Optional<CertifiedListener> listener = Optional.empty();
    private volatile String problem = "";

    /**
     * Does nothing before {@link #start}.
     *
     * @throws IllegalArgumentException if the given address is invalid
     */
    public RemoteApi(Host host, ClusterPart part, MetricsRoutes metrics) {
        this.metrics = metrics;
        this.host = host;
        this.part = part;
        this.address = Optional.ofNullable(host.options().dockerAddress)
                .map(given -> HostPort.parse(given, DOCKERS_PORT).resolve("--docker-addr " + given));
        this.ownAuthority = OwnAuthorityListener.of(host, part, metrics);
        this.component =
                new ManagerComponent("remote-api", host.sources().nanoTime(), part::states, this::attempt, this::shut);
    }

    public void start() {
        if (ownAuthority.isPresent()) {
            ownAuthority.get().open(address.orElseThrow());
        } else if (address.isPresent()) {
            component.start();
        }
    }

    /** Why the API is not served although it is configured, for this node's status; empty if it is served. */
    public String problem() {
        return problem;
    }

    private void attempt(ClusterStates states) {
        try {
            Optional<Cluster> cluster = states.current().cluster();
            Optional<Member> member = part.member();
            if (cluster.isEmpty() || member.isEmpty()) {
                reportProblem(System.Logger.Level.INFO, "this node is not a running swarm manager");
                return;
            }
            if (listener.isEmpty()) {
                var fresh = new CertifiedListener(host, part, member.get().identity(), states, metrics, this::problem);
                fresh.open(cluster.get(), address.orElseThrow());
                listener = Optional.of(fresh);
                LOG.log(
                        System.Logger.Level.INFO,
                        "the API is served on {0} to clients with a certificate",
                        host.options().dockerAddress);
            } else {
                listener.get().follow(cluster.get());
            }
            problem = "";
        } catch (TrustFailure | ManagerFailure | UncheckedIOException e) {
            reportProblem(System.Logger.Level.WARNING, String.valueOf(e.getMessage()));
        }
    }

    private void shut() {
        listener.ifPresent(CertifiedListener::close);
        listener = Optional.empty();
    }

    private void reportProblem(System.Logger.Level level, String why) {
        String text = "the API is not served on " + host.options().dockerAddress + " (--docker-addr): " + why;
        if (!problem.equals(text)) {
            problem = text;
            LOG.log(level, "{0}", text);
        }
    }

    /** Waits until the listener has stopped. */
    @Override
    public void close() {
        ownAuthority.ifPresent(OwnAuthorityListener::close);
        component.close();
    }
}
