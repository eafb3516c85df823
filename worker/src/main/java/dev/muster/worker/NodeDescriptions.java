package dev.muster.worker;

import dev.muster.api.FeatureLevel;
import dev.muster.api.HostReport;
import dev.muster.api.NodeDescription;
import dev.muster.api.NodeRole;
import dev.muster.api.Platform;
import dev.muster.api.Plugin;
import dev.muster.api.Resources;
import dev.muster.api.Timestamps;
import dev.muster.api.log.LogSettings;
import dev.muster.api.service.TaskStates;
import dev.muster.pki.NodeIdentity;
import dev.muster.worker.device.CdiDirectories;
import dev.muster.worker.task.AssignedTask;
import dev.muster.worker.volume.LocalVolumes;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Builds the description that a worker sends to managers. Pure. */
final class NodeDescriptions {
    private static final long NANO_CPUS = 1_000_000_000L;

    private static final Map<String, List<String>> PLUGINS = Map.of(
            "Volume", List.of("local"),
            "Network", List.of("bridge", "host", "macvlan", "null", "overlay"),
            "Log", LogSettings.DRIVERS);

    private NodeDescriptions() {}

    static NodeDescription of(WorkerConfig.Host host, String boot) {
        var description = NodeDescription.newBuilder()
                .setHostname(host.hostname())
                .setPlatform(Platform.newBuilder()
                        .setArchitecture(host.architecture())
                        .setOs("linux"))
                .setResources(Resources.newBuilder()
                        .setNanoCpus(host.cpus() * NANO_CPUS)
                        .setMemoryBytes(host.memoryBytes())
                        .addAllGeneric(host.genericResources()))
                .setEngineVersion(host.engineVersion())
                .putAllEngineLabels(host.engineLabels())
                .setFeatureLevel(FeatureLevel.CURRENT)
                .setHeapBytes(host.heapBytes())
                .setBoot(boot)
                .setAllowsPrivileged(host.allowsPrivileged())
                .setMetricsPort(host.metricsPort());
        new TreeMap<>(PLUGINS)
                .forEach((type, names) -> names.forEach(
                        name -> description.addPluginsBuilder().setType(type).setName(name)));
        return description.build();
    }

    /** Adds what depends on the node's identity. As in Docker, the issuer's name is DER in base64. */
    static NodeDescription with(NodeDescription host, NodeIdentity identity, Function<NodeRole, HostReport> report) {
        var issuer = identity.certificate().getIssuerX500Principal().getEncoded();
        return host.toBuilder()
                .setHost(report.apply(identity.role()))
                .setTrustRootPem(new String(identity.roots().pem(), StandardCharsets.US_ASCII))
                .setCertificateIssuerSubject(Base64.getEncoder().encodeToString(issuer))
                .setCertificateIssuerPublicKey(identity.issuerKey().orElse(""))
                .setCertificateIssuedAt(Timestamps.of(identity.issuedAt()))
                .setCertificateExpiresAt(
                        Timestamps.of(identity.certificate().getNotAfter().toInstant()))
                .build();
    }

    /** The part about devices. A task that is to stop needs no replacement, so its devices may be gone. */
    static NodeDescription devices(CdiDirectories directories, List<AssignedTask> tasks) {
        return directories.describe(tasks.stream()
                .filter(task -> TaskStates.holds(task.task()) && TaskStates.active(task.task()))
                .flatMap(task -> task.deviceRequests().stream())
                .toList());
    }

    static List<Plugin> plugins(LocalVolumes volumes) {
        return volumes.plugins().names().stream()
                .map(name -> Plugin.newBuilder().setType("Volume").setName(name).build())
                .toList();
    }
}
