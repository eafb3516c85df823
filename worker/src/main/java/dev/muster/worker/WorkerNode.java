package dev.muster.worker;

import dev.muster.api.ExecInput;
import dev.muster.api.ExecOrder;
import dev.muster.api.ExecOutput;
import dev.muster.api.Node;
import dev.muster.api.NodeContents;
import dev.muster.api.NodeContentsRequest;
import dev.muster.api.NodeDescription;
import dev.muster.api.Peer;
import dev.muster.api.PruneNodeRequest;
import dev.muster.api.PruneNodeResponse;
import dev.muster.api.TimeAndRandomness;
import dev.muster.api.VolumeNeed;
import dev.muster.api.channel.NodeCall;
import dev.muster.host.BootToken;
import dev.muster.host.SearchPath;
import dev.muster.http.Handler;
import dev.muster.net.sandbox.SandboxResolver;
import dev.muster.pki.TlsContexts;
import dev.muster.rpc.Conversation;
import dev.muster.worker.agent.Agent;
import dev.muster.worker.agent.AgentConfig;
import dev.muster.worker.agent.ClusterListener;
import dev.muster.worker.agent.ManagerLinks;
import dev.muster.worker.backup.VolumeBackups;
import dev.muster.worker.container.Containers;
import dev.muster.worker.container.Standalones;
import dev.muster.worker.container.UserNetworks;
import dev.muster.worker.device.CdiDirectories;
import dev.muster.worker.event.HostEvents;
import dev.muster.worker.image.local.ContainerdImages;
import dev.muster.worker.image.local.UserImages;
import dev.muster.worker.metrics.ContainerMetrics;
import dev.muster.worker.metrics.DeviceMetrics;
import dev.muster.worker.metrics.WrittenBytes;
import dev.muster.worker.migration.HostDocker;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.runtime.containerd.ContainerdClient;
import dev.muster.worker.runtime.containerd.ContainerdDaemon;
import dev.muster.worker.runtime.containerd.HostProbe;
import dev.muster.worker.runtime.containerd.OciRuntime;
import dev.muster.worker.runtime.containerd.SnapshotSizes;
import dev.muster.worker.storage.NodeStorage;
import dev.muster.worker.storage.TransferServer;
import dev.muster.worker.task.NodeServices;
import dev.muster.worker.task.TaskControllers;
import dev.muster.worker.task.TaskNetworks;
import dev.muster.worker.usage.HostUsage;
import dev.muster.worker.volume.NodeVolumes;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The worker half of a node. {@link #start} adopts everything that an earlier process left, before any manager is
 * contacted; {@link #connect} joins a cluster's managers; {@link #close} leaves all containers running; {@link #leave}
 * removes everything that belongs to the cluster. Thread-safe.
 */
public final class WorkerNode implements AutoCloseable {
    private final WorkerConfig config;
    private final TimeAndRandomness sources;
    private final SandboxResolver resolver;
    private final DirectoryClaim claim;
    private final ContainerdDaemon daemon;
    private final ContainerdClient client;
    private final ContainerdImages images;
    private final NodeServices services;
    private final Standalones standalones;
    private final UserNetworks userNetworks;
    private final Containers containers;
    private final NodeStorage storage;
    private final HostDocker docker;
    private final Handler containerApi;
    private final ImageHousekeeping housekeeping;
    private final UserImages userImages;
    private final ContentsReport contents;
    private final NodeDescription host;
    private final HostWatch hostWatch;
    private final CdiDirectories devices;
    private final HostPorts hostPorts = new HostPorts(Path.of("/proc"));
    private volatile Optional<TlsContexts> tls = Optional.empty();
    private final DescriptionParts listeners = new DescriptionParts();
    private volatile Agent agent;

    private WorkerNode(
            WorkerConfig config,
            SandboxResolver resolver,
            TimeAndRandomness sources,
            MeterRegistry meters,
            ContainerdDaemon daemon,
            DirectoryClaim claim,
            Function<Containers, Handler> api) {
        this.claim = claim;
        this.resolver = resolver;
        this.config = config;
        this.sources = sources;
        this.daemon = daemon;
        this.client = daemon.connect();
        this.host = NodeDescriptions.of(config.host(), BootToken.of(config.runDir()));
        this.hostWatch = new HostWatch(SearchPath.ofProcess(), sources.nanoTime());
        this.images = NodeParts.openImages(config, sources, daemon);
        var parts = NodeParts.open(config, sources, daemon, daemon.ociRuntime(), images, meters);
        this.services = parts.services();
        this.devices = parts.devices();
        this.standalones = new Standalones(
                parts.forStandalones(config, () -> agent), name -> userImages().handle(name), sources.secureRandom());
        this.userNetworks = new UserNetworks(
                standalones,
                () -> agent.controllers().tasks(),
                config.dataDir().resolve("networks"),
                config.defaults().addressPools(),
                sources.secureRandom());
        this.containers = new Containers(services, this::controllers, Optional.of(standalones));
        this.containerApi = api.apply(containers);
        this.storage = new NodeStorage(containers, config.runDir());
        storage.transfers().serve(images.cache());
        this.docker = NodeParts.docker(config, containers);
        services.proxy().watch(standalones::hostPorts);
        this.agent = newAgent();
        Supplier<String> nodeId =
                () -> tls.map(current -> current.identity().nodeId()).orElse("");
        VolumeBackups.addTo(storage, order -> agent.exec(order), config.dataDir(), nodeId, sources.clock());
        this.housekeeping = ImageHousekeeping.start(images, containers, this::controllers);
        this.userImages = images.forUsers(config.dataDir().resolve("uploads"), housekeeping::inUse);
        userImages.trust().useRules(() -> agent.trustRules());
        this.contents = new ContentsReport(containers, this::diskUse, housekeeping::inUse, config.dataDir());
    }

    /**
     * Starts or finds containerd, then adopts all tasks with their networks, names and health checks.
     *
     * @param meters the registry for the worker's metrics
     * @param api answers the HTTP requests for containers that managers relay to this node
     */
    public static WorkerNode start(
            WorkerConfig config,
            SandboxResolver resolver,
            TimeAndRandomness sources,
            MeterRegistry meters,
            Function<Containers, Handler> api) {
        boolean rebooted = NodeParts.isFirstSinceBoot(config);
        NodeParts.makeDirectory(config.dataDir());
        NodeParts.makeDirectory(config.runDir());
        var claim = DirectoryClaim.of(config.dataDir());
        try {
            var daemon = ContainerdDaemon.start(config.containerdConfig(), sources.nanoTime());
            try {
                var node = new WorkerNode(config, resolver, sources, meters, daemon, claim, api);
                node.agent.start();
                node.userNetworks.start();
                node.standalones.start(rebooted);
                return node;
            } catch (RuntimeException e) {
                daemon.close();
                throw e;
            }
        } catch (RuntimeException e) {
            claim.close();
            throw e;
        }
    }

    private Agent newAgent() {
        var made = new Agent(
                services,
                NodeParts.networks(config, resolver, sources),
                this::description,
                new HostUsage(Path.of("/proc"), config.dataDir()),
                containerApi,
                containers::exactTask,
                volumes(),
                storage.executor(),
                sources.random().split());
        made.answer(NodeCall.CONTENTS, this::contents);
        made.answer(NodeCall.PRUNE, this::prune);
        NodeParts.answerAboutHost(made, docker);
        return made;
    }

    /** Reserves the TCP ports on which other nodes reach this daemon, so that no service can take them over. */
    public void reservePorts(Set<Integer> tcpPorts) {
        services.networks().reserve(tcpPorts);
    }

    /** Sets a listener's part of the description that managers get from now on. */
    public void describeListener(String name, NodeDescription part) {
        listeners.put(name, part);
    }

    /** Starts connecting to a manager, and reconnects whenever the connection is lost. Returns immediately. */
    public synchronized void connect(ManagerLinks links, AgentConfig how, ClusterListener listener) {
        tls = Optional.of(links.tls());
        agent.connect(links, how, listener);
    }

    /** Ends the session with the managers; containers keep running. */
    public synchronized void disconnect() {
        agent.disconnect();
    }

    /** Likewise, and the managers keep this node's tasks while its daemon restarts. */
    public synchronized void disconnectForRestart() {
        agent.disconnectForRestart();
    }

    /** Likewise, and the managers wait with failovers while its host reboots. */
    public synchronized void disconnectForShutdown() {
        agent.disconnectForShutdown();
    }

    /**
     * Leaves the cluster: containers are stopped and removed, and so are networks, secrets and all stored cluster
     * state; volumes, images and stand-alone containers stay. Afterwards the node can join a cluster again.
     */
    public synchronized void leave() {
        boolean needsNetwork =
                standalones.leaveCluster() || !userNetworks.known().all().isEmpty();
        NodeParts.removeTasks(agent);
        services.networks().close();
        if (!needsNetwork) {
            NodeParts.destroyNetworks(config);
        }
        services.journal().clear();
        images.cache().clear();
        tls = Optional.empty();
        agent = newAgent();
        if (needsNetwork) {
            agent.needNetwork();
        }
        agent.start();
    }

    public synchronized boolean connected() {
        return agent.connected();
    }

    /** This node's object as a manager last sent it; the default instance if none was received. */
    public synchronized Node node() {
        return agent.node();
    }

    /** The last known list of managers. */
    public synchronized List<Peer> managers() {
        return agent.managers();
    }

    /** See {@link Agent#volumeNeeds}. */
    public Optional<Map<String, VolumeNeed>> volumeNeeds(List<String> names) {
        return agent.volumeNeeds(names);
    }

    public synchronized TaskControllers controllers() {
        return agent.controllers();
    }

    /** The description sent to managers. Includes the certificate's issuer once the node belongs to a cluster. */
    public NodeDescription description() {
        var described = tls.map(current -> NodeDescriptions.with(host, current.identity(), hostWatch::report))
                .orElse(host);
        return hostPorts.addTo(
                described.toBuilder()
                        .mergeFrom(listeners.merged())
                        .mergeFrom(NodeDescriptions.devices(
                                devices, agent.controllers().tasks()))
                        .mergeFrom(storage.describe())
                        .setNetwork(services.networks().describe())
                        .addAllVolumes(services.volumes().reporter().unreported())
                        .addAllPlugins(NodeDescriptions.plugins(services.volumes()))
                        .addAllCsiDrivers(services.csi().drivers())
                        .build(),
                standalones.hostPorts());
    }

    public TaskNetworks networks() {
        return services.networks();
    }

    public UserNetworks userNetworks() {
        return userNetworks;
    }

    /** This node's containers as users know them. */
    public Containers containers() {
        return containers;
    }

    /** Runs a command in a local container, which is identified by its task's id. */
    public synchronized Conversation<ExecInput, ExecOutput> exec(ExecOrder order) {
        return agent.exec(order);
    }

    /** This node's images, with the operations that users need. */
    public UserImages userImages() {
        return userImages;
    }

    public HostEvents events() {
        return services.events();
    }

    public NodeVolumes volumes() {
        return new NodeVolumes(services.volumes(), containers::volumeUsers, containers::hasLeft);
    }

    /** The Docker that runs beside this node, if there is one. */
    public HostDocker docker() {
        return docker;
    }

    public TransferServer transfers() {
        return storage.transfers();
    }

    public OciRuntime ociRuntime() {
        return daemon.ociRuntime();
    }

    /** The security features that confine containers here, in the format of Docker's API. */
    public List<String> securityOptions() {
        return HostProbe.securityOptions(services.users().isPresent());
    }

    /** What containerd tells about itself and its content. */
    public Inventory inventory() {
        return new Inventory(daemon.version(), client, containers, services.proxy());
    }

    /**
     * The resource usage of containers.
     *
     * @param devices this host's devices
     * @param labels the container labels to report in addition to swarm's own
     */
    public ContainerMetrics containerMetrics(DeviceMetrics devices, List<String> labels) {
        var written = new WrittenBytes(id -> new SnapshotSizes(client).bytes(id), sources.nanoTime());
        return new ContainerMetrics(
                services.runtime(), written, devices, Path.of("/sys/fs/cgroup"), sources.clock(), labels);
    }

    /** Removes images that are not needed and have been unused for the given time; returns their names. */
    public List<String> clearImages(Duration unusedFor) {
        return housekeeping.pass(unusedFor);
    }

    /** Disk usage of images, containers and volumes. Throws {@link RuntimeFailure} if containerd does not answer. */
    public DiskUse diskUse() {
        return new DiskMeter(client, userImages, containers, volumes()).measure();
    }

    NodeContents contents(NodeContentsRequest request) {
        return request.getNetworks() ? new NetworksReport(containers).read() : contents.read(request.getFresh());
    }

    PruneNodeResponse prune(PruneNodeRequest request) {
        try {
            return new CleanUp(containers, userImages, volumes()).remove(request.getItemsList());
        } finally {
            contents.forget();
        }
    }

    /** For a host shutdown: ends the session, then stops each container as its service specifies. */
    public synchronized void stopContainers() {
        agent.close();
        NodeParts.stopContainers(services, standalones, agent.controllers());
    }

    /** Containers keep running with their networks, names and logs. */
    @Override
    public synchronized void close() {
        storage.close();
        housekeeping.close();
        services.volumes().plugins().close();
        services.csi().close();
        standalones.close();
        agent.close();
        services.networks().close();
        NodeParts.close(services);
        client.close();
        daemon.close();
        claim.close();
    }

    /**
     * Call after {@link #close} if no daemon will follow. Stops containerd, and removes the links and rules that this
     * node has made. Its state, volumes and images stay.
     */
    public synchronized void clearHost() {
        NodeParts.clearHost(config, services, daemon);
    }
}
