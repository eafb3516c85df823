package dev.muster.node.metrics;

import dev.muster.http.HttpServer;
import dev.muster.http.Router;
import dev.muster.node.host.DaemonOptions;
import dev.muster.node.host.HostPort;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.Optional;

/**
 * Serves the pages for Prometheus on their own port ({@code --metrics-addr}), over plain HTTP as Docker's daemon does.
 * If the port cannot be opened, that is logged and everything else keeps working.
 */
public final class MetricsSite implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(MetricsSite.class.getName());

    private final Optional<InetSocketAddress> address;
    private final Optional<HttpServer> http;

    /**
     * Does not listen yet.
     *
     * @throws IllegalArgumentException if the given address is invalid, or the token file contains no token
     */
    public MetricsSite(DaemonOptions options, MetricsRoutes pages) {
        String given = options.metricsAddress;
        this.address = options.metricsPort() == 0
                ? Optional.empty()
                : Optional.of(HostPort.parse(given, DaemonOptions.METRICS_PORT).resolve("--metrics-addr " + given));
        var router = new Router(TokenAccess.of(Optional.ofNullable(options.metricsTokenFile)));
        pages.addTo(router);
        this.http = address.map(_ -> new HttpServer(router));
    }

    public void start() {
        try {
            address.ifPresent(where -> http.orElseThrow().listenInClear(where));
        } catch (UncheckedIOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "metrics are served on the local socket only: {0}. Choose another address with --metrics-addr, or"
                            + " off",
                    e.getMessage());
        }
    }

    @Override
    public void close() {
        http.ifPresent(HttpServer::close);
    }
}
