package dev.muster.node.metrics;

import dev.muster.manager.assembly.ManagerNode;
import dev.muster.manager.monitoring.metrics.SwarmMetrics;
import dev.muster.metrics.Families;
import dev.muster.node.host.Host;
import dev.muster.node.member.ClusterPart;
import dev.muster.node.member.Member;
import dev.muster.pki.NodeIdentity;
import dev.muster.worker.runtime.RuntimeFailure;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/**
 * The daemon's metrics at the time of a scrape: the daemon itself, its cluster membership and, under Docker's names,
 * its engine. Any thread.
 */
record DaemonMetrics(Host host, ClusterPart part) {
    private static final System.Logger LOG = System.getLogger(DaemonMetrics.class.getName());

    void add(Families to) {
        var build = host.build();
        to.gauge("muster_build_info", "Build information; always 1", "version", "commit", "java")
                .add(1, build.version(), build.commit(), System.getProperty("java.version"));
        to.gauge("muster_agent_connected", "1 while this node has a session with a manager")
                .add(host.worker().connected() ? 1 : 0);
        part.member().map(Member::identity).ifPresent(identity -> addIdentity(identity, to));
        Optional<ManagerNode> manager = part.manager();
        to.gauge("swarm_node_manager", "Whether this node is a manager or not").add(manager.isPresent() ? 1 : 0);
        manager.ifPresentOrElse(node -> node.metrics().add(to), () -> SwarmMetrics.add(Optional.empty(), to));
        addEngine(to);
        host.worker().containers().node().proxy().addMetrics(to);
        ProcessMetrics.add(to);
    }

    private static void addIdentity(NodeIdentity identity, Families to) {
        to.gauge("swarm_node_info", "Information related to the swarm", "swarm_id", "node_id")
                .add(1, identity.clusterId(), identity.nodeId());
        var ends = to.gauge(
                "muster_certificate_expiry_timestamp_seconds",
                "Expiry time of the node's certificate and of the root that it trusts",
                "kind");
        ends.add(identity.expiresAt().getEpochSecond(), "node");
        identity.roots().certificates().stream()
                .map(root -> root.getNotAfter().toInstant())
                .min(Comparator.naturalOrder())
                .map(Instant::getEpochSecond)
                .ifPresent(end -> ends.add(end, "root"));
    }

    private void addEngine(Families to) {
        var facts = host.facts();
        to.gauge(
                        "engine_daemon_engine_info",
                        "The information related to the engine and the OS it is running on",
                        "version",
                        "commit",
                        "architecture",
                        "graphdriver",
                        "kernel",
                        "os",
                        "os_type",
                        "os_version",
                        "daemon_id")
                .add(
                        1,
                        host.build().version(),
                        host.build().commit(),
                        facts.architecture(),
                        "overlayfs",
                        facts.kernel(),
                        facts.operatingSystem(),
                        "linux",
                        "",
                        part.nodeId().orElse(""));
        to.gauge("engine_daemon_engine_cpus_cpus", "The number of cpus that the host system of the engine has")
                .add(facts.cpus());
        to.gauge("engine_daemon_engine_memory_bytes", "The number of bytes of memory that the host system has")
                .add(facts.memoryBytes());
        try {
            var counts = host.worker().inventory().containerCounts();
            to.gauge("engine_daemon_container_states_containers", "The count of containers in various states", "state")
                    .add(counts.getRunning(), "running")
                    .add(counts.getPaused(), "paused")
                    .add(counts.getStopped(), "stopped");
        } catch (RuntimeFailure e) {
            LOG.log(System.Logger.Level.WARNING, "containers are not counted for Prometheus: {0}", e.getMessage());
        }
    }
}
