package dev.muster.worker.container;

import dev.muster.api.Mount;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.PublishMode;
import dev.muster.api.ServiceRevision;
import dev.muster.api.StandaloneContainer;
import dev.muster.api.StandaloneSpec;
import dev.muster.api.Task;
import dev.muster.api.TaskStatus;
import dev.muster.api.Timestamps;
import dev.muster.api.container.ContainerIds;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.worker.health.HealthCheck;
import dev.muster.worker.health.HealthState;
import dev.muster.worker.health.HealthWatch;
import dev.muster.worker.image.ImageService;
import dev.muster.worker.log.PersistentOutput;
import dev.muster.worker.runtime.ContainerExit;
import dev.muster.worker.runtime.ContainerSummary;
import dev.muster.worker.runtime.ExecCommand;
import dev.muster.worker.runtime.ImageHandle;
import dev.muster.worker.task.AssignedTask;
import dev.muster.worker.task.ContainerEvents;
import dev.muster.worker.task.HeldContainer;
import dev.muster.worker.task.StandaloneSteps;
import dev.muster.worker.task.TaskNames;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The operations on the host for a stand-alone container, based on its record. {@link Standalone} decides when they
 * run.
 */
record StandaloneWork(StandaloneParts parts, StandaloneContainer now) {
    private static final String IDLE = "/dev/.idle";

    String id() {
        return ContainerIds.of(now.getKey());
    }

    /** The container in the form of a task, which the rest of the worker understands. */
    AssignedTask assigned() {
        var spec = now.getSpec();
        var task = Task.newBuilder().setId(now.getKey()).setServiceName(spec.getName());
        var places = networks().places();
        task.addAllNetworks(places);
        var revision = ServiceRevision.newBuilder();
        for (int i = 0; i < Math.min(places.size(), spec.getNetworksCount()); i++) {
            revision.getTaskBuilder()
                    .addNetworks(spec.getNetworks(i).toBuilder()
                            .setTarget(places.get(i).getNetworkId()));
        }
        revision.getTaskBuilder()
                .setContainer(now.getContainer())
                .setLogDriver(spec.getLogDriver())
                .getResourcesBuilder()
                .getReservationsBuilder()
                .setMemoryBytes(spec.getLimits().getMemoryReservation());
        Stream.concat(spec.getPortsList().stream(), now.getExposedPortsList().stream())
                .forEach(port -> revision.getEndpointBuilder()
                        .addPorts(port.toBuilder().setPublishMode(PublishMode.PUBLISH_HOST)));
        return new AssignedTask(
                task.build(),
                Optional.of(revision.build()),
                Map.of(),
                Map.of(),
                networks().known(places),
                spec.getLogDriver());
    }

    StandaloneNetworks networks() {
        return new StandaloneNetworks(parts, now);
    }

    /** A summary like the runtime's, for a stopped container, which the runtime does not keep. */
    ContainerSummary resting() {
        return new ContainerSummary(
                id(),
                Map.of(TaskNames.NAME_LABEL, now.getSpec().getName()),
                now.getImage(),
                Timestamps.instant(now.getCreatedAt()),
                now.hasStartedAt() ? ContainerSummary.Phase.ENDED : ContainerSummary.Phase.EMPTY,
                0,
                now.hasStartedAt() ? Optional.of(ContainerExit.lost()) : Optional.empty());
    }

    StandaloneSteps steps() {
        return new StandaloneSteps(parts.node(), assigned());
    }

    ContainerEvents events() {
        return new ContainerEvents(parts.node().events(), assigned());
    }

    PersistentOutput output() {
        var driver = now.getSpec().getLogDriver();
        return parts.logs().persistent(id(), driver, () -> steps().logOrigin(driver, image()));
    }

    private ImageHandle image() {
        return parts.node()
                .images()
                .find(ImageService.reference(now.getImage()))
                .orElseThrow(() -> ContainerFailure.conflict(
                        "the container's image " + now.getImage() + " no longer exists: pull it again"));
    }

    /** Creates the resources that last until the container is removed. */
    void make() {
        var _ = output();
        parts.restartable().makeFiles(id(), image());
        steps().makeVolumes(image());
    }

    /** Prepares a run up to its start. Returns the record with the run's addresses and ports. */
    StandaloneContainer prepare() throws InterruptedException {
        if (StandaloneRules.hasOwnNetwork(now.getSpec())) {
            parts.needNetwork().run();
            parts.node().networks().awaitTables();
        }
        var next = now.toBuilder();
        for (var config : now.getSpec().getNetworksList()) {
            next.addPlaces(networks().join(config));
        }
        var steps = new StandaloneWork(parts, next.build()).steps();
        var ports = output().begin(uri -> steps.prepare(now.getSpec(), image(), Optional.of(uri)));
        var size = now.getSpec().getTerminalSize();
        if (now.getContainer().getTty() && size.getRows() > 0) {
            parts.node().runtime().resize(id(), new ExecCommand.Screen(size.getRows(), size.getColumns()));
        }
        return next.setStatus(TaskStatus.newBuilder().addAllHostPorts(ports)).build();
    }

    /** Registers the resources of a run that an earlier process has started. */
    void adopt() {
        networks().keepAttachments();
        steps().volumes().forEach(name -> parts.node().volumes().adopt(now.getKey(), name));
        if (StandaloneRules.hasOwnNetwork(now.getSpec())) {
            parts.needNetwork().run();
        }
    }

    Optional<HealthWatch> watchHealth(Consumer<HealthState> listener) {
        var node = parts.node();
        var since = Duration.between(
                Timestamps.instant(now.getStartedAt()), node.clock().instant());
        return HealthCheck.of(now.getContainer().getHealthcheck())
                .map(check -> node.health()
                        .watch(
                                check,
                                since.abs(),
                                HealthState.STARTING,
                                new HeldContainer(node, id(), List.copyOf(steps().volumes())),
                                listener));
    }

    /** Waits for the end of the run, however long that takes. */
    ContainerExit awaitExit() throws InterruptedException {
        var runtime = parts.node().runtime();
        // A container that is only created was about to be started when the daemon ended.
        while (runtime.find(id())
                .filter(found -> found.phase() != ContainerSummary.Phase.CREATED)
                .isPresent()) {
            var exit = runtime.await(id(), Duration.ofHours(1));
            if (exit.isPresent()) {
                return exit.get();
            }
        }
        return ContainerExit.lost();
    }

    /** Releases all resources of a run. Files, volumes and the log stay. */
    void release() {
        parts.restartable().release(id());
        steps().release();
        networks().release();
    }

    /**
     * Creates a process with the files and volumes of a stopped container, but never starts it. Paths are then resolved
     * as in a running container. End it with {@link #release}.
     */
    void prepareIdle() throws InterruptedException {
        var idle = now.toBuilder()
                .clearPlaces()
                .addPlaces(NetworkAttachment.newBuilder().setNetworkId(PredefinedNetwork.NONE.id()));
        // Runtimes require a command that exists, and the container's own command may not exist.
        idle.getContainerBuilder()
                .clearCommand()
                .addCommand(IDLE)
                .clearInit()
                .clearTty()
                .clearOpenStdin()
                .clearHosts()
                .clearSysctls()
                .addMounts(Mount.newBuilder()
                        .setSource("/bin/true")
                        .setTarget(IDLE)
                        .setReadOnly(true));
        new StandaloneWork(parts, idle.build())
                .steps()
                .prepare(StandaloneSpec.getDefaultInstance(), image(), Optional.empty());
    }
}
