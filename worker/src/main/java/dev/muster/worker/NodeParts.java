package dev.muster.worker;

import dev.muster.api.ProgramVersion;
import dev.muster.api.StandaloneContainer;
import dev.muster.api.TimeAndRandomness;
import dev.muster.api.channel.NodeCall;
import dev.muster.api.image.Architectures;
import dev.muster.host.AtomicFiles;
import dev.muster.host.BootToken;
import dev.muster.host.SearchPath;
import dev.muster.host.Tool;
import dev.muster.net.Overlay;
import dev.muster.net.config.OverlayConfig;
import dev.muster.net.sandbox.SandboxResolver;
import dev.muster.worker.address.FloatingAddresses;
import dev.muster.worker.agent.Agent;
import dev.muster.worker.agent.NetworkFactory;
import dev.muster.worker.check.NodeChecks;
import dev.muster.worker.container.Containers;
import dev.muster.worker.container.StandaloneParts;
import dev.muster.worker.container.Standalones;
import dev.muster.worker.csi.CsiNode;
import dev.muster.worker.device.CdiDirectories;
import dev.muster.worker.event.HostEvents;
import dev.muster.worker.guard.Guards;
import dev.muster.worker.health.HealthMonitor;
import dev.muster.worker.image.local.ContainerdImages;
import dev.muster.worker.image.registry.RegistryClient;
import dev.muster.worker.image.registry.RegistryHosts;
import dev.muster.worker.journal.Journal;
import dev.muster.worker.journal.Records;
import dev.muster.worker.log.Deliveries;
import dev.muster.worker.log.LogSpool;
import dev.muster.worker.migration.HostDocker;
import dev.muster.worker.mount.UserNamespace;
import dev.muster.worker.route.RouteProxy;
import dev.muster.worker.runtime.containerd.ContainerdDaemon;
import dev.muster.worker.runtime.containerd.ContainerdRuntime;
import dev.muster.worker.runtime.containerd.OciRuntime;
import dev.muster.worker.runtime.containerd.RestartableContainers;
import dev.muster.worker.secret.SecretMounts;
import dev.muster.worker.storage.LocalCopies;
import dev.muster.worker.task.CpuGate;
import dev.muster.worker.task.NodeFacts;
import dev.muster.worker.task.NodeServices;
import dev.muster.worker.task.StartTimes;
import dev.muster.worker.task.TaskControllers;
import dev.muster.worker.task.TaskDirectories;
import dev.muster.worker.task.TaskNetworks;
import dev.muster.worker.volume.LocalVolumes;
import dev.muster.worker.volume.VolumePlugins;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/** Opens the services that tasks need on this node, with the state that an earlier process left. */
record NodeParts(NodeServices services, RestartableContainers restartable, LogSpool logs, CdiDirectories devices) {
    private static final Logger LOG = System.getLogger(WorkerNode.class.getName());

    /** Containers get their grace periods; what is left then is killed. */
    private static final Duration LEAVING_TIMEOUT = Duration.ofSeconds(30);

    static NodeParts open(
            WorkerConfig config,
            TimeAndRandomness sources,
            ContainerdDaemon daemon,
            OciRuntime ociRuntime,
            ContainerdImages images,
            MeterRegistry meters) {
        var data = config.dataDir();
        var clock = sources.clock();
        var host = config.host();
        var events = new HostEvents();
        var devices = new CdiDirectories(config.defaults().cdiDirs());
        var runtime = new ContainerdRuntime(
                daemon.connect(),
                daemon.config(),
                ociRuntime,
                devices,
                clock,
                sources.nanoTime(),
                sources.secureRandom(),
                meters);
        var logs = LogSpool.open(
                data.resolve("logs"),
                clock,
                new Deliveries(sources.nanoTime(), sources.random().split(), meters));
        var networks = new TaskNetworks();
        var proxy = new RouteProxy(
                config.runDir().resolve("proxy"), networks::silentHosts, networks::admit, sources.nanoTime());
        var volumes = LocalVolumes.open(
                data.resolve("volumes"),
                clock,
                events,
                new VolumePlugins(config.defaults().pluginDirs(), VolumePlugins.TIMEOUT),
                BootToken.of(config.runDir()));
        var health = HealthMonitor.start(sources.nanoTime(), clock);
        var services = new NodeServices(
                new NodeFacts(host.hostname(), "linux", host.architecture()),
                host.allowsPrivileged(),
                config.defaults().ids().map(ids -> UserNamespace.open(config.usersDir(), ids)),
                config.defaults(),
                runtime,
                images,
                logs,
                networks,
                proxy,
                new FloatingAddresses(config.addressHost(), proxy, sources.nanoTime()),
                SecretMounts.open(config.runDir().resolve("secrets")),
                volumes,
                new CsiNode(data.resolve("csi"), config.runDir().resolve("csi")),
                health,
                new Guards(config.runDir(), daemon.config().containersCgroup(), networks::leaseNamespace, Guards.LEASE),
                new NodeChecks(data, volumes, daemon::problem, health),
                TaskDirectories.open(data.resolve("tasks"), config.runDir().resolve("tasks")),
                Journal.open(config.journalDir()),
                new CpuGate(host.cpus(), sources.nanoTime()),
                config.resolvConf(),
                config.socket(),
                clock,
                sources.nanoTime(),
                new StartTimes(meters),
                events);
        services.volumes().plugins().watch(services.volumes());
        services.csi().start();
        services.checks().start();
        return new NodeParts(services, runtime.restartable(), logs, devices);
    }

    static ContainerdImages openImages(WorkerConfig config, TimeAndRandomness sources, ContainerdDaemon daemon) {
        var work = config.runDir().resolve("images");
        try {
            // Images are mounted there, and other users may pass through the run directory.
            Files.setPosixFilePermissions(Files.createDirectories(work), PosixFilePermissions.fromString("rwx------"));
        } catch (IOException e) {
            throw new UncheckedIOException("could not create " + work, e);
        }
        return new ContainerdImages(
                daemon.connect(),
                new RegistryClient(new RegistryHosts(config.registries()), sources.nanoTime()),
                work,
                config.dataDir(),
                daemon.config().blobs(),
                Architectures.ofThisMachine(),
                sources.clock(),
                sources.secureRandom());
    }

    static HostDocker docker(WorkerConfig config, Containers containers) {
        var copies = new LocalCopies(containers, config.runDir().resolve("migration"));
        return new HostDocker(HostDocker.SOCKET, containers.node(), copies, config.delayTable());
    }

    /** Adds the calls about the other programs of this host. */
    static void answerAboutHost(Agent agent, HostDocker docker) {
        agent.answer(
                NodeCall.CHECK_SOPS,
                _ -> ProgramVersion.newBuilder()
                        .setProblem(Tool.SOPS.obstacle(SearchPath.ofProcess()).orElse(""))
                        .build());
        agent.answerCancellable(NodeCall.INSPECT_DOCKER, docker::inspect);
        agent.answerCancellable(NodeCall.ORDER_SWARM, docker::order);
        agent.answerCancellable(NodeCall.ORDER_CONTAINERS, docker::orderContainers);
        agent.answerCancellable(NodeCall.MOUNT_SWARM_SECRETS, docker::mountSecrets);
        agent.answerCancellable(NodeCall.READ_SWARM_SECRET, docker::readSecret);
        agent.answerCancellable(NodeCall.PULL, docker::pull);
        agent.answerCancellable(NodeCall.HAND_OVER_VOLUMES, docker::handOver);
        agent.answerCancellable(NodeCall.DELAY_CLIENTS, docker::delayClients);
    }

    static NetworkFactory networks(WorkerConfig config, SandboxResolver resolver, TimeAndRandomness sources) {
        return (underlayAddress, vxlanPort) -> {
            config.requireDataPathPort(underlayAddress, vxlanPort);
            var overlay = Overlay.open(
                    config.overlayConfig(underlayAddress, vxlanPort),
                    resolver,
                    sources.clock(),
                    sources.nanoTime(),
                    sources.secureRandom());
            LOG.log(Level.INFO, "networks on {0}, VXLAN port {1}", underlayAddress, String.valueOf(vxlanPort));
            return overlay;
        };
    }

    /** Closes the agent of a node that leaves its cluster, and removes its tasks. */
    static void removeTasks(Agent agent) {
        agent.disconnect();
        try {
            if (!agent.controllers().eraseAll(LEAVING_TIMEOUT)) {
                LOG.log(Level.WARNING, "not all tasks stopped in time: removing them by force");
            }
            agent.close();
            var left = agent.removeEverything();
            if (!left.isEmpty()) {
                throw new WorkerFailure("could not remove all containers; those of these tasks remain: "
                        + String.join(", ", left) + ". Check the log, then try to leave again");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new WorkerFailure("leaving was interrupted", e);
        }
    }

    static void destroyNetworks(WorkerConfig config) {
        Overlay.destroyAll(config.overlayConfig(OverlayConfig.ALONE, OverlayConfig.DEFAULT_VXLAN_PORT));
    }

    /** Closes the services that are needed until the agent and the networks are closed. */
    static void close(NodeServices services) {
        services.checks().close();
        services.health().close();
        services.guards().close();
        services.logs().close();
        services.images().close();
        services.runtime().close();
    }

    static void clearHost(WorkerConfig config, NodeServices services, ContainerdDaemon daemon) {
        services.addresses().remove();
        services.proxy().remove();
        services.guards().clear();
        daemon.end();
        UserNamespace.clear(config.usersDir(), true);
        services.csi().clear();
        destroyNetworks(config);
    }

    static void makeDirectory(Path directory) {
        try {
            Files.createDirectories(directory, AtomicFiles.mode("rwx--x--x"));
        } catch (IOException e) {
            throw new UncheckedIOException("could not create " + directory, e);
        }
    }

    /**
     * Whether no worker has run since the host was started: a reboot empties the run directory. Call this before
     * anything is opened.
     */
    static boolean isFirstSinceBoot(WorkerConfig config) {
        return !Files.exists(config.runDir().resolve("tasks"));
    }

    StandaloneParts forStandalones(WorkerConfig config, Supplier<Agent> agent) {
        var records = new Records<>(
                config.dataDir().resolve("containers"), StandaloneContainer.parser(), StandaloneContainer::getKey);
        return new StandaloneParts(
                services,
                restartable,
                logs,
                records,
                () -> agent.get().needNetwork(),
                () -> !agent.get().managers().isEmpty());
    }

    /** Stops all containers at the same time, while the node hands over its floating addresses and drains its routes. */
    static void stopContainers(NodeServices services, Standalones standalones, TaskControllers tasks) {
        try (var beside = Executors.newVirtualThreadPerTaskExecutor()) {
            beside.execute(services.addresses()::release);
            beside.execute(services.proxy()::drain);
            beside.execute(standalones::stopWithHost);
            tasks.stopContainers();
        }
    }
}
