package dev.muster.node.api;

import dev.muster.api.Cluster;
import dev.muster.api.LocalNodeState;
import dev.muster.api.Node;
import dev.muster.api.NodeInfoResponse;
import dev.muster.api.RootRotation;
import dev.muster.api.VersionResponse;
import dev.muster.api.log.LogSettings;
import dev.muster.docker.request.VersionNegotiation;
import dev.muster.manager.assembly.ManagerNode;
import dev.muster.manager.monitoring.health.ReceiverHealth;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.ImageHealth;
import dev.muster.manager.state.settings.ClusterSettings;
import dev.muster.node.host.DiskWarnings;
import dev.muster.node.host.Host;
import dev.muster.node.host.HostFacts;
import dev.muster.node.member.ClusterPart;
import dev.muster.node.member.Member;
import dev.muster.node.member.Memberships;
import dev.muster.worker.WorkerNode;
import dev.muster.worker.runtime.RuntimeFailure;
import java.nio.file.Path;
import java.util.Optional;

/** The answers for {@code info} and {@code version}. They use only what this host knows, so they come even if no other node answers. */
final class LocalStatus {
    private LocalStatus() {}

    /** The current status. */
    static NodeInfoResponse of(Host host, ClusterPart part) {
        LocalNodeState state = part.state();
        String error = part.error();
        Optional<Member> member = part.member();
        NodeInfoResponse.Builder answer = describe(host).setState(state).setError(error);
        member.ifPresent(current -> {
            if (error.isEmpty()) {
                answer.setError(current.problem());
            }
            if (!current.refusal().isEmpty()) {
                answer.setState(LocalNodeState.LOCAL_ERROR);
            }

            current.dateWarnings().stream()
                    .filter(warning -> !warning.equals(answer.getError()))
                    .forEach(answer::addWarnings);
            String address = Memberships.problem(host, current.membership());
            if (!address.isEmpty() && !current.isClone()) {
                answer.addWarnings(address);
            }
            answer.setNodeId(current.identity().nodeId())
                    .setNodeAddress(Memberships.advertisedHost(current.membership()))
                    .setControlAvailable(current.manager().isPresent())
                    .addAllRemoteManagers(current.managers());
            current.manager().map(ManagerNode::states).ifPresent(states -> addCluster(answer, states.current()));
        });
        return answer.build();
    }

    /** Describes this host, without its cluster membership. */
    private static NodeInfoResponse.Builder describe(Host host) {
        HostFacts facts = host.facts();
        WorkerNode worker = host.worker();
        NodeInfoResponse.Builder answer = NodeInfoResponse.newBuilder()
                .setHostname(facts.hostname())
                .setKernelVersion(facts.kernel())
                .setOperatingSystem(facts.operatingSystem())
                .setArchitecture(facts.architecture())
                .setCpus(facts.cpus())
                .setMemoryBytes(facts.memoryBytes())
                .setDataDir(host.options().dataDir.toString())
                .setContainerdVersion(worker.inventory().containerdVersion())
                .setOciRuntime(worker.ociRuntime().program())
                .setOciRuntimeVersion(worker.ociRuntime().version())
                .addAllSecurityOptions(worker.securityOptions())
                .setLogDriver(
                        LogSettings.name(host.options().containers.defaults().logDriver()))
                .addAllRegistryMirrors(host.options().registries.settings().hubMirrors())
                .addAllCdiDirs(host.options().containers.defaults().cdiDirs().stream()
                        .map(Path::toString)
                        .toList())
                .setCgroupDriver("cgroupfs")
                .setCgroupVersion(facts.cgroups())
                .setServerVersion(host.build().version())
                .addAllWarnings(host.warnings())
                .addAllWarnings(DiskWarnings.of(host.options().dataDir))
                .addAllPlugins(worker.description().getPluginsList());
        try {
            answer.setContainers(worker.inventory().containerCounts())
                    .setImages(worker.inventory().imageCount());
        } catch (RuntimeFailure e) {
            answer.addWarnings("containerd does not respond: " + e.getMessage());
        }
        return answer;
    }

    static VersionResponse version(Host host) {
        WorkerNode worker = host.worker();
        return VersionResponse.newBuilder()
                .setVersion(host.build().version())
                .setGitCommit(host.build().commit())
                .setBuildTime(host.build().time())
                .setJavaVersion(System.getProperty("java.version"))
                .setOs("linux")
                .setArchitecture(host.facts().architecture())
                .setKernelVersion(host.facts().kernel())
                .setApiVersion(VersionNegotiation.NEWEST)
                .setMinApiVersion(VersionNegotiation.OLDEST)
                .setContainerdVersion(worker.inventory().containerdVersion())
                .setOciRuntime(worker.ociRuntime().program())
                .setOciRuntimeVersion(worker.ociRuntime().version())
                .build();
    }

    /**
     * Adds the cluster, so that the command needs no second request. The cluster is empty if this manager has not
     * loaded it yet.
     */
    private static void addCluster(NodeInfoResponse.Builder answer, ClusterState state) {
        state.cluster().map(Cluster::getSpec).flatMap(ClusterSettings::warning).ifPresent(answer::addWarnings);
        state.cluster().flatMap(ReceiverHealth::warning).ifPresent(answer::addWarnings);
        ImageHealth.warning(ImageHealth.problems(state))
                .map(text -> "shared images " + text)
                .ifPresent(answer::addWarnings);
        answer.setCluster(state.cluster().map(LocalStatus::shown).orElseGet(Cluster::getDefaultInstance))
                .setNodes(state.nodes().size())
                .setManagers((int) state.nodes().values().stream()
                        .filter(Node::hasManagerStatus)
                        .count());
    }

    /** Only the settings that {@code info} shows. */
    private static Cluster shown(Cluster cluster) {
        var shown = Cluster.newBuilder()
                .setId(cluster.getId())
                .setSpec(ClusterSettings.inForce(cluster).toBuilder().clearSigningCaKeyPem())
                .addAllDefaultAddressPools(cluster.getDefaultAddressPoolsList())
                .setSubnetSize(cluster.getSubnetSize())
                .setDataPathPort(cluster.getDataPathPort());
        if (cluster.getRootCa().hasRotation()) {
            shown.getRootCaBuilder().setRotation(RootRotation.getDefaultInstance());
        }
        return shown.build();
    }
}
