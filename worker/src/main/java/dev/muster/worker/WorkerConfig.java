package dev.muster.worker;

import dev.muster.api.GenericResource;
import dev.muster.api.NodeNetwork;
import dev.muster.api.TimeAndRandomness;
import dev.muster.host.SearchPath;
import dev.muster.net.Overlay;
import dev.muster.net.config.OverlayConfig;
import dev.muster.net.host.DataPath;
import dev.muster.net.host.EgressSubnet;
import dev.muster.net.lb.DelayTable;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.sandbox.SandboxResolver;
import dev.muster.worker.address.AddressHost;
import dev.muster.worker.agent.Agent;
import dev.muster.worker.image.registry.RegistrySettings;
import dev.muster.worker.journal.Journal;
import dev.muster.worker.runtime.containerd.ContainerdConfig;
import dev.muster.worker.task.ContainerDefaults;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A worker's locations on its host and its settings.
 *
 * @param dataDir for data that survives reboots: containerd's root, logs, volumes, the journal
 * @param runDir for data that need not survive reboots: sockets, secrets, network namespaces; must be short, because
 *     socket paths are limited
 * @param socket where the daemon serves its API
 * @param containerd the socket of an external containerd; empty: a private one is started
 * @param ociRuntime name or path of the program that creates containers' processes; empty: crun where it works,
 *     otherwise runc
 * @param cgroupParent absolute path below each hierarchy; empty: /muster
 * @param resolvConf the host's resolver configuration
 * @param overlayPrefix the name prefix of links and tables in the host's network namespace
 * @param egressSubnet the subnet through which containers reach the outside; empty: a free one is chosen
 * @param hostNetns the host's network namespace; empty: the namespace of this process
 * @param host the facts that the node reports about itself
 */
public record WorkerConfig(
        Path dataDir,
        Path runDir,
        Path socket,
        Optional<Path> containerd,
        Optional<String> ociRuntime,
        Optional<String> cgroupParent,
        RegistrySettings registries,
        ContainerDefaults defaults,
        Path resolvConf,
        String overlayPrefix,
        String egressSubnet,
        Set<OverlayConfig.Permission> overlayPermissions,
        Optional<Path> hostNetns,
        Host host) {

    /**
     * Facts about the host, and its operator's settings.
     *
     * @param architecture as uname prints it: x86_64
     * @param heapBytes this program's maximum heap size
     * @param engineVersion this program's version
     * @param genericResources resources such as GPUs, as the operator names them
     * @param allowsPrivileged whether containers may be privileged or use host devices
     * @param metricsPort the port for Prometheus metrics; 0: none
     */
    public record Host(
            String hostname,
            String architecture,
            int cpus,
            long memoryBytes,
            long heapBytes,
            String engineVersion,
            Map<String, String> engineLabels,
            List<GenericResource> genericResources,
            boolean allowsPrivileged,
            int metricsPort) {
        public Host {
            engineLabels = Map.copyOf(engineLabels);
            genericResources = List.copyOf(genericResources);
        }
    }

    /** Where the user namespace of containers is pinned. */
    Path usersDir() {
        return runDir.resolve("users").toAbsolutePath();
    }

    ContainerdConfig containerdConfig() {
        var own = ContainerdConfig.privateOne(dataDir, runDir, cgroupParent);
        return new ContainerdConfig(
                own.dataDir(), own.runDir(), containerd, own.namespace(), cgroupParent, ociRuntime, own.initBinary());
    }

    /** The egress subnet that is in use, or would be used now. */
    public String currentEgressSubnet() {
        return overlayConfig(OverlayConfig.ALONE, OverlayConfig.UNUSED_VXLAN_PORT)
                .egressSubnet();
    }

    /** The host's link and subnets, as far as they show before its networks are open. Throws {@code OverlayException}. */
    public NodeNetwork describeNetwork(String address) {
        return DataPath.describe(overlayConfig(address, OverlayConfig.DEFAULT_VXLAN_PORT));
    }

    /** Throws {@code OverlayException} if this host cannot have networks with that data path port. */
    public void requireDataPathPort(String address, int port) {
        Overlay.requireFreePort(overlayConfig(address, port));
    }

    AddressHost addressHost() {
        return new AddressHost(
                runDir.resolve("addresses").toAbsolutePath(),
                host.hostname(),
                overlayPrefix,
                SearchPath.ofProcess(),
                this::openHostNetns);
    }

    DelayTable delayTable() {
        return new DelayTable(this::openHostNetns, overlayPrefix + "-delay");
    }

    private NetworkNamespace openHostNetns() {
        return hostNetns.map(NetworkNamespace::open).orElseGet(NetworkNamespace::ofThisProcess);
    }

    /**
     * Answers the DNS queries of running containers again, with the names in the journal. Nothing else of the worker
     * needs to be open. The caller closes the resolver, after the worker.
     */
    public SandboxResolver startResolver(TimeAndRandomness sources) {
        return SandboxResolver.start(
                withDefaultEgress(OverlayConfig.ALONE, OverlayConfig.UNUSED_VXLAN_PORT),
                () -> Agent.storedTables(Journal.open(journalDir())).index(),
                sources.nanoTime(),
                sources.secureRandom());
    }

    /** Keeps the worker from resuming its cluster's tasks and networks, unless they may be running and have to be stopped. */
    public void forgetAssignments() {
        if (NodeParts.isFirstSinceBoot(this)) {
            Journal.open(journalDir()).clear();
        }
    }

    Path journalDir() {
        return dataDir.resolve("journal");
    }

    private OverlayConfig withDefaultEgress(String underlayAddress, int vxlanPort) {
        return new OverlayConfig(
                runDir.resolve("network").toAbsolutePath(),
                overlayPrefix,
                underlayAddress,
                vxlanPort,
                OverlayConfig.DEFAULT_EGRESS_SUBNET,
                resolvConf,
                hostNetns,
                overlayPermissions);
    }

    OverlayConfig overlayConfig(String underlayAddress, int vxlanPort) {
        var config = withDefaultEgress(underlayAddress, vxlanPort);
        return config.withEgressSubnet(
                egressSubnet.isEmpty() ? EgressSubnet.choose(config, dataDir.resolve("egress-subnet")) : egressSubnet);
    }
}
