package dev.muster.docker.system;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.LocalNodeState;
import dev.muster.api.NodeInfoResponse;
import dev.muster.api.Peer;
import dev.muster.api.Plugin;
import dev.muster.api.VersionResponse;
import dev.muster.api.image.Architectures;
import dev.muster.api.text.LetterCase;
import dev.muster.docker.request.DockerJson;
import dev.muster.docker.request.DockerRequest;
import dev.muster.docker.request.DockerRouter;
import dev.muster.docker.request.DockerVersion;
import dev.muster.http.Router;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.Rule;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * {@code _ping}, {@code version} and {@code info} of the Docker-compatible API (1.51), answered from the daemon's local
 * knowledge.
 *
 * @param cluster the cluster as this node's manager sees it; empty on workers
 */
public record DockerSystem(
        Supplier<NodeInfoResponse> node,
        Supplier<VersionResponse> version,
        Supplier<Optional<ClusterSummary>> cluster,
        InstantSource clock) {
    private static final String TWO_MANAGERS =
            "WARNING: Running Swarm in a two-manager configuration. This configuration"
                    + " provides no fault tolerance, and poses a high risk to lose control over the cluster.";

    /**
     * The data that a manager adds to {@code info}.
     *
     * @param json the Docker form of the cluster object
     */
    public record ClusterSummary(JsonNode json, int nodes, int managers) {}

    public void addTo(Router router) {
        new DockerRouter(router)
                .add("GET", "/_ping", Rule.view(ObjectType.OBJECT), this::ping)
                .add("HEAD", "/_ping", Rule.view(ObjectType.OBJECT), this::ping)
                .get("/version", Rule.view(ObjectType.OBJECT), _ -> versionJson())
                .get("/info", Rule.view(ObjectType.OBJECT), _ -> infoJson());
    }

    private void ping(DockerRequest request) throws IOException {
        NodeInfoResponse info = node.get();
        String swarm = state(info.getState());
        if (info.getState() == LocalNodeState.LOCAL_ACTIVE) {
            swarm += info.getControlAvailable() ? "/manager" : "/worker";
        }
        request.exchange()
                .responseHeader("Swarm", swarm)
                .responseHeader("Builder-Version", "1")
                .responseHeader("Cache-Control", "no-cache, no-store, must-revalidate")
                .responseHeader("Pragma", "no-cache");
        byte[] body = request.exchange().method().equals("HEAD") ? new byte[0] : "OK".getBytes(StandardCharsets.UTF_8);
        request.exchange().respond(200, "text/plain; charset=utf-8", body);
    }

    private ObjectNode versionJson() {
        VersionResponse v = version.get();
        ObjectNode body = DockerJson.object();
        body.putObject("Platform").put("Name", "Muster");
        ArrayNode components = body.putArray("Components");
        ObjectNode engine =
                components.addObject().put("Name", "Engine").put("Version", DockerVersion.of(v.getVersion()));
        engine.putObject("Details")
                .put("ApiVersion", v.getApiVersion())
                .put("MinAPIVersion", v.getMinApiVersion())
                .put("Arch", Architectures.canonical(v.getArchitecture()))
                .put("Os", v.getOs())
                .put("GitCommit", v.getGitCommit())
                .put("BuildTime", v.getBuildTime())
                .put("KernelVersion", v.getKernelVersion())
                .put("JavaVersion", v.getJavaVersion())
                .put("Experimental", "false");
        component(components, "Muster", v.getVersion());
        component(components, "containerd", v.getContainerdVersion());
        component(components, v.getOciRuntime(), v.getOciRuntimeVersion());
        return body.put("Version", DockerVersion.of(v.getVersion()))
                .put("ApiVersion", v.getApiVersion())
                .put("MinAPIVersion", v.getMinApiVersion())
                .put("GitCommit", v.getGitCommit())
                .put("GoVersion", "")
                .put("Os", v.getOs())
                .put("Arch", Architectures.canonical(v.getArchitecture()))
                .put("KernelVersion", v.getKernelVersion())
                .put("BuildTime", v.getBuildTime());
    }

    private static void component(ArrayNode components, String name, String version) {
        components.addObject().put("Name", name).put("Version", version).putObject("Details");
    }

    private ObjectNode infoJson() {
        NodeInfoResponse info = node.get();
        var containers = info.getContainers();
        ObjectNode body = DockerJson.object();
        body.put("ID", info.getNodeId())
                .put("Containers", containers.getRunning() + containers.getPaused() + containers.getStopped())
                .put("ContainersRunning", containers.getRunning())
                .put("ContainersPaused", containers.getPaused())
                .put("ContainersStopped", containers.getStopped())
                .put("Images", info.getImages())
                .put("Driver", "overlayfs");
        body.putArray("DriverStatus");
        info.getRegistryMirrorsList().forEach(body.putObject("RegistryConfig").putArray("Mirrors")::add);
        ObjectNode plugins = body.putObject("Plugins");
        for (String type : new String[] {"Volume", "Network", "Authorization", "Log"}) {
            ArrayNode names = plugins.putArray(type);
            info.getPluginsList().stream()
                    .filter(p -> p.getType().equals(type))
                    .map(Plugin::getName)
                    .forEach(names::add);
        }
        new KernelFeatures(Path.of("/sys/fs/cgroup"), Path.of("/proc")).read().forEach(body::put);
        body.put("Debug", false)
                .put("OomKillDisable", false)
                .put("SystemTime", clock.instant().toString())
                .put("LoggingDriver", info.getLogDriver())
                .put("CgroupDriver", info.getCgroupDriver())
                .put("CgroupVersion", info.getCgroupVersion())
                .put("KernelVersion", info.getKernelVersion())
                .put("OperatingSystem", info.getOperatingSystem())
                .put("OSVersion", "")
                .put("OSType", "linux")
                .put("Architecture", info.getArchitecture())
                .put("IndexServerAddress", "https://index.docker.io/v1/")
                .put("NCPU", info.getCpus())
                .put("MemTotal", info.getMemoryBytes())
                .put("DockerRootDir", info.getDataDir())
                .put("Name", info.getHostname())
                .put("ExperimentalBuild", false)
                .put("ServerVersion", DockerVersion.of(info.getServerVersion()))
                .put("DefaultRuntime", info.getOciRuntime())
                .put("LiveRestoreEnabled", true)
                .put("InitBinary", "docker-init");
        body.putArray("Labels");
        info.getCdiDirsList().forEach(body.putArray("CDISpecDirs")::add);
        body.putObject("Runtimes").putObject(info.getOciRuntime()).put("path", info.getOciRuntime());
        body.putObject("ContainerdCommit").put("ID", info.getContainerdVersion());
        body.putObject("RuncCommit").put("ID", info.getOciRuntimeVersion());
        body.putObject("InitCommit").put("ID", "");
        info.getSecurityOptionsList().forEach(body.putArray("SecurityOptions")::add);
        ArrayNode warnings = body.putArray("Warnings");
        info.getWarningsList().forEach(warnings::add);
        body.set("Swarm", swarmJson(info));
        return body;
    }

    private ObjectNode swarmJson(NodeInfoResponse info) {
        ObjectNode swarm = DockerJson.object();
        swarm.put("NodeID", info.getNodeId())
                .put("NodeAddr", info.getNodeAddress())
                .put("LocalNodeState", state(info.getState()))
                .put("ControlAvailable", info.getControlAvailable())
                .put("Error", info.getError());
        ArrayNode managers = swarm.putArray("RemoteManagers");
        for (Peer peer : info.getRemoteManagersList()) {
            managers.addObject().put("NodeID", peer.getNodeId()).put("Addr", peer.getAddress());
        }
        cluster.get().ifPresent(summary -> {
            swarm.put("Nodes", summary.nodes()).put("Managers", summary.managers());
            swarm.set("Cluster", summary.json());
            if (summary.managers() == 2) {
                swarm.putArray("Warnings").add(TWO_MANAGERS);
            }
        });
        return swarm;
    }

    private static String state(LocalNodeState state) {
        return LetterCase.word(state, "LOCAL_");
    }
}
