package dev.muster.node.api;

import dev.muster.api.LocalNodeState;
import dev.muster.http.HttpServer;
import dev.muster.manager.dashboard.PlaceholderPage;
import dev.muster.node.host.Host;
import dev.muster.node.host.HostPort;
import dev.muster.node.member.ClusterPart;
import dev.muster.node.member.Member;
import dev.muster.pki.ApiCertificates;
import io.netty.handler.ssl.SslContext;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Serves a placeholder page on the dashboard's port, which explains why the dashboard is unavailable: the host is
 * locked, starting, or no longer a manager. Only on hosts that have served the dashboard before. One thread maintains
 * it.
 */
final class PlaceholderListener implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(PlaceholderListener.class.getName());

    private final Host host;
    private final ClusterPart part;

    private Optional<HttpServer> http = Optional.empty();
    private volatile PlaceholderPage shown = new PlaceholderPage(PlaceholderPage.Reason.STARTING, "", List.of());

    PlaceholderListener(Host host, ClusterPart part) {
        this.host = host;
        this.part = part;
    }

    /**
     * Opens, updates or closes the placeholder page.
     *
     * @param memory facts about the dashboard that was served here; empty if it never was
     * @param certificate the one that browsers have seen here; empty if this process has not presented one yet
     */
    void reconcile(Optional<DashboardStateFile> memory, Optional<Function<String, SslContext>> certificate) {
        Optional<PlaceholderPage.Reason> reason = reason(part.state(), part.isManager(), certificate.isPresent());
        Optional<HostPort> address = memory.flatMap(this::address);
        if (reason.isEmpty() || address.isEmpty()) {
            close();
            return;
        }
        String more = part.member().map(Member::problem).orElseGet(part::error);
        shown = new PlaceholderPage(reason.get(), more, memory.orElseThrow().others());
        if (http.isEmpty()) {
            open(address.get(), certificate);
        }
    }

    /**
     * Why a host does not serve the dashboard; empty if nobody expects it there.
     *
     * @param manager whether the host's certificate has the manager role
     * @param served whether this process has served the dashboard before
     */
    static Optional<PlaceholderPage.Reason> reason(LocalNodeState state, boolean manager, boolean served) {
        return switch (state) {
            case LOCAL_LOCKED -> Optional.of(PlaceholderPage.Reason.LOCKED);
            case LOCAL_PENDING, LOCAL_ERROR ->
                manager ? Optional.of(PlaceholderPage.Reason.STARTING) : Optional.empty();
            case LOCAL_ACTIVE -> {
                if (manager) {
                    yield Optional.of(PlaceholderPage.Reason.STARTING);
                }
                yield served ? Optional.of(PlaceholderPage.Reason.DEMOTED) : Optional.empty();
            }
            default -> Optional.empty();
        };
    }

    private Optional<HostPort> address(DashboardStateFile memory) {
        HostPort given = HostPort.parse(host.options().dashboard.address, DashboardSite.PORT);
        return given.host().isEmpty()
                ? Optional.of(memory.address())
                        .filter(text -> !text.isEmpty())
                        .map(text -> HostPort.parse(text, DashboardSite.PORT))
                : Optional.of(given);
    }

    private void open(HostPort address, Optional<Function<String, SslContext>> certificate) {
        var server = new HttpServer(exchange -> shown.handle(exchange));
        try {
            server.listenByName(
                    new InetSocketAddress(address.host(), address.port()),
                    certificate.orElseGet(() -> unknown(address.host())),
                    _ -> false);
            http = Optional.of(server);
        } catch (UncheckedIOException e) {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "cannot serve the placeholder page on the dashboard''s port: {0}",
                    e.getMessage());
            server.close();
        }
    }

    private Function<String, SslContext> unknown(String name) {
        var sources = host.sources();
        SslContext tls = ApiCertificates.unknown(
                        List.of(name), sources.secureRandom(), sources.clock().instant())
                .tls();
        return _ -> tls;
    }

    @Override
    public void close() {
        http.ifPresent(HttpServer::close);
        http = Optional.empty();
    }
}
