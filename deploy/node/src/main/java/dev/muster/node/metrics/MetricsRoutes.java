package dev.muster.node.metrics;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.muster.http.Exchange;
import dev.muster.http.Handler;
import dev.muster.http.HttpFailure;
import dev.muster.http.Router;
import dev.muster.manager.monitoring.metrics.ScrapeTargets;
import dev.muster.metrics.Families;
import dev.muster.node.host.Host;
import dev.muster.node.member.ClusterPart;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.Rule;
import dev.muster.worker.metrics.ContainerMetrics;
import dev.muster.worker.metrics.DeviceMetrics;
import dev.muster.worker.metrics.HostMetrics;
import io.prometheus.metrics.config.EscapingScheme;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * The pages for Prometheus: the daemon with its cluster, its containers, its host, and the scrape targets. They are
 * separate so that users with their own exporter can skip ours. All listeners share the same pages.
 */
public final class MetricsRoutes {
    private static final Path PROC = Path.of("/proc");

    private final ClusterPart part;
    private final Handler daemon;
    private final Handler containers;
    private final Handler machine;
    private final ObjectMapper json = new ObjectMapper();

    public MetricsRoutes(Host host, ClusterPart part) {
        this.part = part;
        var metrics = new DaemonMetrics(host, part);
        var registry = host.meters().getPrometheusRegistry();
        var nanoTime = host.sources().nanoTime();
        this.daemon = new SharedPage(
                out -> {
                    write(out, metrics::add);
                    // Micrometer's maxima cover a short time, so they mislead if scrapes are rare.
                    var counted = registry.scrape(name -> !name.endsWith("_seconds_max"));
                    PrometheusTextFormatWriter.create().write(out, counted, EscapingScheme.UNDERSCORE_ESCAPING);
                },
                nanoTime);
        var devices = new DeviceMetrics(PROC, host.options().namePrefix);
        ContainerMetrics inside = host.worker().containerMetrics(devices, host.options().metricsContainerLabels);
        this.containers = new SharedPage(out -> write(out, inside::add), nanoTime);
        var kernel = new HostMetrics(PROC, host.sources().clock());
        this.machine = new SharedPage(
                out -> write(out, to -> {
                    kernel.add(to);
                    devices.add(to);
                    addNames(host, to);
                }),
                nanoTime);
    }

    private static void write(OutputStream out, Consumer<Families> metrics) throws IOException {
        var families = new Families();
        metrics.accept(families);
        families.write(out);
    }

    /** Swarm users join node names to host metrics with this metric. */
    private void addNames(Host host, Families to) {
        part.nodeId()
                .ifPresent(node -> to.gauge(
                                "node_meta",
                                "The id and name of this host's node",
                                "container_label_com_docker_swarm_node_id",
                                "node_id",
                                "node_name")
                        .add(1, node, node, host.facts().hostname()));
    }

    public void addTo(Router router) {
        add(router, daemon, containers, machine, this::targets);
    }

    public static void add(Router router, Handler daemon, Handler containers, Handler machine, Handler targets) {
        var rule = Rule.view(ObjectType.OBJECT);
        router.add("GET", "/metrics", rule, daemon)
                .add("GET", "/metrics/containers", rule, containers)
                .add("GET", "/metrics/host", rule, machine)
                .add("GET", "/sd", rule, targets);
    }

    /** The scrape targets that this manager knows, whether or not there is a leader. */
    private void targets(Exchange exchange) throws IOException {
        var state = part.states()
                .orElseThrow(() -> new HttpFailure(503, "this node is not a manager: only managers know the nodes"))
                .current();
        // Not closed after a failure: that would end the list as if it were complete.
        var out = json.createGenerator(exchange.stream(200, "application/json"));
        ScrapeTargets.write(state, out);
        out.close();
    }
}
