package dev.muster.node.api;

import dev.muster.api.Cluster;
import dev.muster.api.DashboardResponse;
import dev.muster.http.HttpFailure;
import dev.muster.manager.ManagerFailure;
import dev.muster.manager.assembly.ManagerNode;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.dashboard.session.LoginCodes;
import dev.muster.manager.security.trust.TrustFailure;
import dev.muster.manager.state.ClusterStates;
import dev.muster.node.host.Host;
import dev.muster.node.member.ClusterPart;
import dev.muster.node.metrics.MetricsRoutes;
import io.netty.handler.ssl.SslContext;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;

/**
 * The dashboard of this host. The first request for a link, to any manager, opens the port on every manager. From then
 * on the port is open whenever this node is a manager. Any thread.
 */
public final class DashboardSite implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(DashboardSite.class.getName());
    /** Unless the options set another one. */
    static final int PORT = 9377;

    private static final String OFF = "off";

    private final Host host;
    private final ClusterPart part;
    private final MetricsRoutes metrics;
    private final Path marker;
    private final DashboardSettings settings;
    private final LoginCodes codes;
    private final PlaceholderListener placeholder;
    private final ManagerComponent component;
    private Optional<DashboardListener> site = Optional.empty();
    private volatile Optional<Function<String, SslContext>> lastCertificate = Optional.empty();
    private volatile String problem = "";

    /**
     * Does nothing before {@link #start} or {@link #link}.
     *
     * @throws IllegalArgumentException if an option of the dashboard is wrong
     */
    public DashboardSite(Host host, ClusterPart part, MetricsRoutes metrics) {
        this.metrics = metrics;
        this.host = host;
        this.part = part;
        this.marker = host.options().dataDir.resolve("dashboard");
        this.settings = DashboardSettings.of(host.options(), host.sources().clock());
        settings.warning().ifPresent(warning -> LOG.log(System.Logger.Level.WARNING, "{0}", warning));
        this.codes =
                new LoginCodes(host.sources().secureRandom(), host.sources().clock());
        this.placeholder = new PlaceholderListener(host, part);
        this.component =
                new ManagerComponent("dashboard", host.sources().nanoTime(), part::states, this::reconcile, this::shut);
    }

    public void start() {
        if (!isOff()) {
            component.start();
        }
    }

    private boolean isOff() {
        return host.options().dashboard.address.equals(OFF);
    }

    private void reconcile(ClusterStates states) {
        Optional<Cluster> cluster = states.current().cluster();
        try {
            Optional<DashboardStateFile> memory = DashboardStateFile.load(marker);
            if (cluster.isEmpty()) {
                placeholder.reconcile(memory, lastCertificate);
            } else if (cluster.get().getDashboard().getOpened()
                    || !cluster.get().getSpec().getRoutes().getDashboard().isEmpty()
                    || memory.filter(one -> one.isOf(cluster.get().getId())).isPresent()) {
                placeholder.close();
                DashboardListener open = follow();
                problem = open.problem();
                announce(open, cluster.get());
            }
        } catch (TrustFailure | ManagerFailure | HttpFailure | UncheckedIOException e) {
            String why = "the dashboard is not served: " + e.getMessage();
            if (!why.equals(problem)) {
                problem = why;
                LOG.log(System.Logger.Level.WARNING, "{0}", why);
            }
        }
    }

    /** Does the work that needs a majority of managers. Without a majority it is done later. */
    private static void announce(DashboardListener open, Cluster cluster) {
        if (open.manager().leaderless().isPresent()) {
            return;
        }
        try {
            if (!cluster.getDashboard().getOpened()) {
                open.manager().control().dashboard().open();
            }
            open.dashboard().storeLogouts();
        } catch (ControlFailure e) {
            LOG.log(System.Logger.Level.DEBUG, "the other managers do not open the dashboard yet: {0}", e.text());
        }
    }

    /**
     * The problem with the dashboard's certificate or proxy, or the reason why it is not served; empty if there is
     * none.
     */
    public String problem() {
        return problem;
    }

    /** A link that signs one browser in. */
    DashboardResponse link() {
        if (isOff()) {
            throw new HttpFailure(503, "the dashboard is disabled on this host: --dashboard-addr off");
        }
        return follow().link(codes.make());
    }

    /** Opens the port if necessary, and applies the cluster's current settings. */
    private synchronized DashboardListener follow() {
        ManagerNode manager = part.manager()
                .orElseThrow(() ->
                        new HttpFailure(503, "the dashboard is served by managers, and this node is not a manager"));
        Cluster cluster = manager.states()
                .current()
                .cluster()
                .orElseThrow(() -> new HttpFailure(503, "this manager has not loaded the cluster's state yet"));
        if (site.isEmpty()) {
            var fresh = new DashboardListener(
                    host, part.member().orElseThrow().identity(), manager, settings, codes, metrics);
            fresh.open(cluster);
            site = Optional.of(fresh);
            lastCertificate = Optional.of(fresh.certificate()::tls);
        } else {
            site.get().follow(cluster);
        }
        DashboardStateFile now = site.get().memory(cluster);
        if (!DashboardStateFile.load(marker).equals(Optional.of(now))) {
            now.save(marker);
        }
        return site.get();
    }

    private synchronized void shut() {
        site.ifPresent(DashboardListener::close);
        site = Optional.empty();
        placeholder.close();
    }

    @Override
    public void close() {
        component.close();
        shut();
    }
}
