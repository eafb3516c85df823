package dev.muster.worker.task;

import dev.muster.api.ContainerSpec;
import dev.muster.api.FoundMount;
import dev.muster.api.Ids;
import dev.muster.api.ImageUse;
import dev.muster.api.Mount;
import dev.muster.api.PortConfig;
import dev.muster.api.Reason.Code;
import dev.muster.api.ResourceRequirements;
import dev.muster.api.ServiceRevision;
import dev.muster.api.StandaloneSpec;
import dev.muster.api.container.ContainerIds;
import dev.muster.api.container.ProcessRules;
import dev.muster.api.container.Signals;
import dev.muster.api.image.ImageReference;
import dev.muster.host.DurationText;
import dev.muster.net.sandbox.Sandbox;
import dev.muster.worker.health.HealthCheck;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageService;
import dev.muster.worker.image.PullProgress;
import dev.muster.worker.runtime.ContainerMount;
import dev.muster.worker.runtime.ContainerNetwork;
import dev.muster.worker.runtime.ContainerPlan;
import dev.muster.worker.runtime.ImageHandle;
import dev.muster.worker.secret.ConfigFiles;
import dev.muster.worker.secret.InjectedFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The long step from an assignment to a container that only needs to be started. Independent parts run at the same
 * time: the image, the network, the secrets, the log. Single use.
 *
 * <p>Everything is keyed by the task's id and replaces what an interrupted attempt left, so it can be repeated at any
 * point. After a failure nothing is undone here: {@code Teardown} removes it when the task has failed permanently.
 */
final class Preparation {
    private static final String ETC = "/etc/";

    /** A pull that gives up after so long without progress is not repeated: with the next one, five minutes could pass. */
    private static final Duration MAX_IDLE_PULL = Duration.ofMinutes(1);

    /**
     * @param spec the spec with which the container was created, with its actual hostname
     * @param hostPorts the ports as bound
     */
    record Prepared(ContainerSpec spec, List<PortConfig> hostPorts) {}

    private final NodeServices node;
    private final AssignedTask assigned;
    private final String taskId;
    private final String containerId;

    @Nullable
    private ImageHandle image;

    @Nullable
    private ContainerSpec spec;

    @Nullable
    private Sandbox sandbox;

    @Nullable
    private SandboxPlan networkPlan;

    private String hostname = "";
    private long pullNanos;
    private List<PortConfig> heldPorts = List.of();
    private List<FoundMount> found = List.of();

    /** The kept volumes that get the image's files: now, or after a trial if the former task still has them. */
    private List<Mount> unfilled = List.of();

    private boolean fillsLater;
    private InjectedFiles files = new InjectedFiles(List.of(), List.of());
    private List<ContainerMount> mounts = List.of();
    private List<Path> secretPaths = List.of();
    private Optional<String> logUri = Optional.empty();
    private Optional<StandaloneSpec> standalone = Optional.empty();

    Preparation(NodeServices node, AssignedTask assigned) {
        this.node = node;
        this.assigned = assigned;
        this.taskId = assigned.id();
        this.containerId = ContainerIds.of(taskId);
    }

    /** Prepares everything except the container. May be interrupted at any point. */
    void gather() throws InterruptedException {
        var templates = new TaskTemplates(assigned, node.facts());
        var expanded = templates.spec();
        isolation().check(expanded);
        var injected = InjectedFiles.of(assigned, templates, expanded);
        hostname = hostname(templates, expanded);
        heldPorts = HeldPorts.of(node, assigned);
        networkPlan = SandboxPlan.of(isolation(), expanded, hostname, heldPorts);
        if (networkPlan instanceof SandboxPlan.Host && expanded.getHostname().isEmpty()) {
            hostname = node.facts().hostname();
        }
        files = injected;
        var reference =
                node.images().forRevision(Ids.revision(assigned.task()), ImageService.reference(expanded.getImage()));
        var plan = networkPlan;
        ParallelSteps.run(List.of(
                () -> imageLogAndVolumes(reference, expanded),
                () -> network(plan),
                () -> secretPaths = secrets(injected)));
        node.guards().awaitThaw(containerId);
    }

    /** Like gather(), for a stand-alone container, whose spec is complete and whose image and log already exist. */
    void gather(StandaloneSpec own, ImageHandle present, Optional<String> log) throws InterruptedException {
        var complete = assigned.container();
        standalone = Optional.of(own);
        isolation().check(complete);
        spec = complete;
        image = present;
        logUri = log;
        hostname = complete.getHostname();
        mounts = new TaskMounts(node).resolve(taskId, complete, present);
        networkPlan = SandboxPlan.of(isolation(), complete, hostname, List.of());
        network(networkPlan);
    }

    private Isolation isolation() {
        return new Isolation(
                node,
                assigned,
                standalone.orElse(StandaloneSpec.getDefaultInstance()).getKernel());
    }

    /** The time spent waiting for the image. */
    long pullNanos() {
        return pullNanos;
    }

    /** Whether the container lacks {@link HeldPorts} or files of its image, and must not be started. */
    boolean isTrial() {
        return !heldPorts.isEmpty() || fillsLater;
    }

    boolean keepsVolumes() {
        return assigned.keepsVolumes();
    }

    List<FoundMount> found() {
        return found;
    }

    Optional<ImageUse> imageUse() {
        return ImageUses.of(
                Objects.requireNonNull(spec), Objects.requireNonNull(image).config(), found);
    }

    /** Creates the container from the gathered parts. */
    Prepared create() throws InterruptedException {
        var effective =
                Objects.requireNonNull(spec).toBuilder().setHostname(hostname).build();
        var network = Objects.requireNonNull(networkPlan);
        var all = new ArrayList<>(mounts);
        isolation().addSharedMemory(all);
        addFiles(all, network, effective);
        node.directories().keepSpec(taskId, effective);
        node.directories()
                .keepExposedPorts(taskId, Objects.requireNonNull(image).config().exposedPorts());
        var labels = new TreeMap<>(TaskNames.labels(assigned.task(), effective.getLabelsMap()));
        labels.put(TaskNames.NAME_LABEL, TaskNames.containerName(assigned.task()));
        var plan = new ContainerPlan(
                containerId,
                labels,
                Objects.requireNonNull(image),
                effective,
                resources(),
                hostname,
                containerNetwork(network),
                all,
                logUri,
                standalone,
                isolation().joined(),
                isolation().users(),
                assigned.isGuarded() || found.stream().anyMatch(FoundMount::getShared));
        node.gate().pass(() -> {
            node.runtime().create(plan);
            return plan;
        });
        if (!fillsLater) {
            unfilled.forEach(mount ->
                    node.volumes().kept().filled(mount.getSource(), plan.image().digest()));
        }
        return new Prepared(effective, sandbox == null ? List.of() : sandbox.hostPorts());
    }

    private ResourceRequirements resources() {
        return assigned.revision()
                .map(revision -> revision.getTask().getResources())
                .orElse(ResourceRequirements.getDefaultInstance());
    }

    private String hostname(TaskTemplates templates, ContainerSpec expanded) {
        var hostname = expanded.getHostname().isEmpty() ? ContainerIds.shortId(containerId) : expanded.getHostname();
        ProcessRules.problemOfHostname(hostname)
                .or(() -> templates.problemOfHostname(hostname))
                .ifPresent(problem -> {
                    throw TaskFailure.fatal(problem);
                });
        return hostname;
    }

    private void imageLogAndVolumes(ImageReference reference, ContainerSpec expanded) throws InterruptedException {
        var auth = assigned.container().getPull().getRegistryAuth();
        long asked = node.nanoClock().getAsLong();
        var handle = pull(node.images(), reference, auth, node.nanoClock());
        pullNanos = node.nanoClock().getAsLong() - asked;
        var driver = node.defaults().log(assigned);
        logUri = node.logs()
                .prepare(
                        containerId,
                        driver,
                        LogAttributes.origin(
                                node.facts().hostname(),
                                node.clock().instant(),
                                driver,
                                assigned.task(),
                                expanded,
                                handle));
        var effective = effective(
                node.defaults().limited(expanded),
                handle,
                assigned.revision()
                        .filter(ServiceRevision::getImageVolumesInside)
                        .isPresent());
        if (assigned.revision().filter(ServiceRevision::getFromSwarm).isPresent()) {
            effective = TaskMounts.withOwnPaths(
                    effective, node.socket(), node.volumes().root());
        }
        effective = new KeptMounts(node, assigned).forNew(effective);
        mount(effective, handle);
        image = handle;
        spec = effective;
    }

    private void mount(ContainerSpec effective, ImageHandle handle) throws InterruptedException {
        var sources = new FoundMounts(node, assigned);
        sources.requireSources(effective);
        var all = new ArrayList<>(new TaskMounts(node).resolve(taskId, ClusterMounts.others(effective), handle));
        all.addAll(ClusterMounts.resolve(node.csi(), assigned, effective));
        mounts = all;
        found = sources.look(effective);
        sources.requireSame(effective, found);
        var kept = new KeptMounts(node, assigned);
        unfilled = kept.unfilled(effective, handle);
        fillsLater = kept.areInUse(unfilled);
        if (!fillsLater) {
            unfilled.forEach(mount -> kept.fill(mount, handle));
        }
    }

    static ImageHandle pull(ImageService images, ImageReference reference, String auth, LongSupplier nanoClock)
            throws InterruptedException {
        var progressNanos = new AtomicLong(nanoClock.getAsLong());
        try {
            return images.ensure(reference, auth, (_, phase, _, _) -> {
                if (phase == PullProgress.Phase.DOWNLOADING) {
                    progressNanos.set(nanoClock.getAsLong());
                }
            });
        } catch (ImageFailure e) {
            var idle = Duration.ofNanos(nanoClock.getAsLong() - progressNanos.get());
            if (e.temporary() && idle.compareTo(MAX_IDLE_PULL) >= 0) {
                throw TaskFailure.fatal(
                        Code.REGISTRY_FAILED,
                        "the pull has made no progress for " + DurationText.exact(idle) + ": " + e.getMessage());
            }
            throw e;
        }
    }

    /** Fills in the image's values where the service sets none, for the fields that matter after the start. */
    static ContainerSpec effective(ContainerSpec expanded, ImageHandle image, boolean imageVolumesInside) {
        var health = HealthCheck.merge(expanded.getHealthcheck(), image.config().healthcheck());
        var filled = expanded.toBuilder().setHealthcheck(health);
        if (expanded.getStopSignal().isEmpty()) {
            filled.setStopSignal(image.config().stopSignal());
        }
        try {
            HealthCheck.of(health);
            Signals.number(filled.getStopSignal());
        } catch (IllegalArgumentException e) {
            throw TaskFailure.fatal(String.valueOf(e.getMessage()));
        }
        return TaskMounts.withImageVolumes(filled.build(), image, imageVolumesInside);
    }

    private void network(SandboxPlan plan) throws InterruptedException {
        if (plan instanceof SandboxPlan.Own own) {
            sandbox = node.networks().attach(own.spec(), node.gate());
        }
    }

    private ContainerNetwork containerNetwork(SandboxPlan plan) {
        return switch (plan) {
            case SandboxPlan.Own own ->
                new ContainerNetwork.Namespace(Objects.requireNonNull(sandbox).netns());
            case SandboxPlan.Shared(var owner) ->
                new ContainerNetwork.Shared(isolation().namespace(owner, "net", "--network"));
            case SandboxPlan.Host host -> new ContainerNetwork.Host();
            case SandboxPlan.None none -> new ContainerNetwork.Isolated();
        };
    }

    private List<Path> secrets(InjectedFiles files) {
        return files.secrets().isEmpty() ? List.of() : node.secrets().mount(taskId, files.secrets());
    }

    private void addFiles(List<ContainerMount> all, SandboxPlan network, ContainerSpec effective) {
        bind(all, files.secrets(), secretPaths);
        bind(all, files.configs(), ConfigFiles.write(node.directories().configs(taskId), files.configs()));
        var wanted = new TreeMap<>(networkFiles(network, effective)
                .inDomain(isolation().kernel().getDomainname())
                .byName());
        all.forEach(mount -> wanted.remove(below(ETC, mount.target())));
        var paths = new TreeMap<>(node.directories().memory().writeNetworkFiles(taskId, wanted));
        if (network instanceof SandboxPlan.Shared(var owner)) {
            isolation().networkFiles(owner).forEach(paths::replace);
        }
        paths.forEach((name, path) -> all.add(ContainerMount.Bind.own(path, ETC + name, effective.getReadOnly())));
    }

    /** The path relative to the directory if it is inside it; otherwise the path itself. */
    private static String below(String directory, String target) {
        var clean = TaskMounts.clean(target);
        return clean.startsWith(directory) ? clean.substring(directory.length()) : clean;
    }

    private NetworkFiles networkFiles(SandboxPlan network, ContainerSpec effective) {
        var extraHosts = effective.getHostsList();
        return switch (network) {
            case SandboxPlan.Own own -> NetworkFiles.of(Objects.requireNonNull(sandbox), hostname, extraHosts);
            case SandboxPlan.Host host ->
                NetworkFiles.ofHost(
                        lines(Path.of("/etc/hosts")),
                        NetworkFiles.overridden(
                                lines(node.resolvConf()),
                                node.defaults().withDns(effective).getDns()),
                        hostname,
                        extraHosts);
            case SandboxPlan.None _, SandboxPlan.Shared _ -> NetworkFiles.withoutNetwork(hostname, extraHosts);
        };
    }

    private static void bind(List<ContainerMount> all, List<InjectedFile> files, List<Path> paths) {
        for (int i = 0; i < files.size(); i++) {
            all.add(ContainerMount.Bind.own(paths.get(i), files.get(i).target(), true));
        }
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file, StandardCharsets.UTF_8);
        } catch (IOException e) {
            return List.of();
        }
    }
}
