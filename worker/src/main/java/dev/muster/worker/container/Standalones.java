package dev.muster.worker.container;

import dev.muster.api.CreateContainerResponse;
import dev.muster.api.PortConfig;
import dev.muster.api.PortProtocol;
import dev.muster.api.StandaloneContainer;
import dev.muster.api.StandaloneContainer.Phase;
import dev.muster.api.StandaloneSpec;
import dev.muster.api.Timestamps;
import dev.muster.api.container.ContainerIds;
import dev.muster.api.container.ContainerLink;
import dev.muster.api.container.ContainerRules;
import dev.muster.api.container.ExposedPorts;
import dev.muster.api.container.NameRules;
import dev.muster.api.container.SharedNamespaces;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.api.service.GeneratedNames;
import dev.muster.api.text.LetterCase;
import dev.muster.worker.runtime.ImageHandle;
import dev.muster.worker.task.StopOrder;
import dev.muster.worker.task.TaskNames;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The stand-alone containers of this node. Closing leaves them running. Any thread. */
public final class Standalones implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Standalones.class.getName());
    private static final Pattern EXPOSED = Pattern.compile("([0-9]{1,5})/(tcp|udp|sctp)");

    private final StandaloneParts parts;
    private final Function<String, ImageHandle> images;
    private final RandomGenerator random;
    private final Map<String, Standalone> byKey = new ConcurrentHashMap<>();
    private final Set<String> names = ConcurrentHashMap.newKeySet();

    /**
     * @param images finds a local image by a user's reference
     * @param random must be thread-safe
     */
    public Standalones(StandaloneParts parts, Function<String, ImageHandle> images, RandomGenerator random) {
        this.parts = parts;
        this.images = images;
        this.random = random;
    }

    /** Adopts the containers that an earlier process has left. */
    public void start(boolean afterReboot) {
        for (var recorded : parts.records().all()) {
            var next = recorded.toBuilder();
            if (afterReboot && Restarts.afterReboot(recorded)) {
                next.setStopped(false)
                        .setPhase(recorded.getPhase() == Phase.RESTING ? Phase.RESTARTING : recorded.getPhase());
            }
            names.add(recorded.getSpec().getName());
            byKey.put(recorded.getKey(), new Standalone(parts, this, next.build()));
        }
        // A start, or an access to the container's files, may have been interrupted.
        each(one -> one.now().getPhase() != Phase.RUNNING, one -> one.work().release());
        all().forEach(Standalone::begin);
    }

    /** Opens the node's networks, also outside a cluster. */
    public void needNetwork() {
        parts.needNetwork().run();
    }

    StandaloneParts parts() {
        return parts;
    }

    public Collection<Standalone> all() {
        return List.copyOf(byKey.values());
    }

    /** The ports that they publish at the moment. */
    public List<PortConfig> hostPorts() {
        return all().stream()
                .flatMap(one -> one.now().getStatus().getHostPortsList().stream())
                .toList();
    }

    Optional<Standalone> withKey(String key) {
        return Optional.ofNullable(byKey.get(key));
    }

    /** @param others finds the containers that the spec names */
    CreateContainerResponse create(StandaloneSpec asked, Function<String, TaskContainer> others)
            throws InterruptedException {
        var image = images.apply(asked.getContainer().getImage());
        var named = withDefaults(asked);
        StandaloneRules.check(named);
        var spec = withIds(named, name -> others.apply(name).id());
        // In other networks a link is only a name, for a container that may come later.
        spec.getNetworksList().stream()
                .filter(config -> PredefinedNetwork.of(config.getTarget()).isPresent())
                .flatMap(config -> config.getLinksList().stream())
                .forEach(link -> {
                    var _ = others.apply(ContainerLink.parse(link).container());
                });
        var key = ContainerIds.newTaskId(TaskNames.STANDALONE, random);
        var container = ShortForms.expand(spec, name -> others.apply(name).mounts()).toBuilder();
        container.setHostname(hostname(spec, key, others));
        ContainerRules.problem(container.build())
                .or(() -> NameRules.problems(spec.getContainer(), spec.getNetworksList()).stream()
                        .findFirst())
                .ifPresent(problem -> {
                    throw ContainerFailure.invalid(problem);
                });
        var made = StandaloneContainer.newBuilder()
                .setKey(key)
                .setSpec(spec)
                .setContainer(container)
                .addAllExposedPorts(exposedPorts(spec, image))
                .setImage(image.name())
                .setCreatedAt(Timestamps.of(parts.node().clock().instant()));
        var work = new StandaloneWork(parts, made.build());
        spec.getNetworksList().forEach(work.networks()::check);
        made.setContainer(work.steps().completed(image, spec.getKernel()));
        for (int i = container.getMountsCount(); i < made.getContainer().getMountsCount(); i++) {
            // The image's volumes.
            made.getContainerBuilder()
                    .setMounts(i, ShortForms.withDriver(made.getContainer().getMounts(i), spec.getVolumeDriver()));
        }
        var one = new Standalone(parts, this, made.build());
        claim(spec.getName());
        try (var _ = one.lockExisting()) {
            byKey.put(key, one);
            one.save(made);
            one.work().make();
            one.work().events().publish("create");
            one.begin();
        } catch (RuntimeException e) {
            one.remove(false, true);
            throw e;
        }
        return CreateContainerResponse.newBuilder()
                .setId(one.work().id())
                .addAllWarnings(
                        KernelSettingsRules.warnings(spec, parts.restartable().hasCgroup2()))
                .addAllWarnings(parts.restartable().limitWarnings(spec))
                .addAllWarnings(parts.restartable().deviceWarnings(spec))
                .build();
    }

    /** The containers whose namespaces it shares are kept by their ids, as in Docker, because names can change. */
    private static StandaloneSpec withIds(StandaloneSpec named, UnaryOperator<String> id) {
        var spec = named.toBuilder();
        spec.getNetworksBuilderList()
                .forEach(config -> config.setTarget(SharedNamespaces.renamed(config.getTarget(), id)));
        if (named.hasKernel()) {
            spec.getKernelBuilder()
                    .setPidMode(SharedNamespaces.renamed(named.getKernel().getPidMode(), id))
                    .setIpcMode(SharedNamespaces.renamed(named.getKernel().getIpcMode(), id));
        }
        return spec.build();
    }

    private String hostname(StandaloneSpec spec, String key, Function<String, TaskContainer> others) {
        var given = spec.getContainer().getHostname();
        var ofHost = parts.node().facts().hostname();
        boolean sharesName = spec.getKernel().getUtsMode().equals(SharedNamespaces.HOST);
        if (sharesName && !given.isEmpty() && !given.equals(ofHost)) {
            throw ContainerFailure.invalid("--hostname cannot be combined with --uts host");
        }
        if (!given.isEmpty()) {
            return given;
        }
        return sharesName || StandaloneRules.isIn(spec, PredefinedNetwork.HOST)
                ? ofHost
                : SharedNamespaces.networkOwner(spec)
                        .map(owner -> others.apply(owner).spec().getHostname())
                        .orElse(ContainerIds.shortId(ContainerIds.of(key)));
    }

    private StandaloneSpec withDefaults(StandaloneSpec asked) {
        var defaults = parts.node().defaults();
        var spec = asked.toBuilder()
                .setLogDriver(defaults.log(asked.getLogDriver()))
                .setContainer(defaults.limited(asked.getContainer()))
                .setName(
                        asked.getName().isEmpty()
                                ? GeneratedNames.free(names::contains, random)
                                : bare(asked.getName()));
        if (asked.getNetworksCount() == 0) {
            spec.addNetworksBuilder().setTarget(PredefinedNetwork.BRIDGE.word());
        }
        return spec.build();
    }

    /** The ports that {@code --publish-all} adds. */
    private static List<PortConfig> exposedPorts(StandaloneSpec asked, ImageHandle image) {
        if (!asked.getPublishAllPorts() || !StandaloneRules.hasOwnNetwork(asked)) {
            return List.of();
        }
        return Stream.concat(
                        ExposedPorts.each(asked.getExposedPortsList()).stream(), image.config().exposedPorts().stream())
                .sorted()
                .map(EXPOSED::matcher)
                .filter(Matcher::matches)
                .map(port -> PortConfig.newBuilder()
                        .setTargetPort(Integer.parseInt(port.group(1)))
                        .setProtocol(PortProtocol.valueOf("PROTOCOL_" + LetterCase.upper(port.group(2))))
                        .build())
                .distinct()
                .filter(port -> asked.getPortsList().stream()
                        .noneMatch(own ->
                                own.getTargetPort() == port.getTargetPort() && own.getProtocol() == port.getProtocol()))
                .toList();
    }

    /** Docker's API has a slash before each name. */
    static String bare(String name) {
        return name.startsWith("/") ? name.substring(1) : name;
    }

    private void claim(String name) {
        if (!names.add(name)) {
            throw ContainerFailure.conflict("Conflict. The container name \"/" + name
                    + "\" is already in use. Remove or rename that container first");
        }
    }

    public void rename(Standalone one, String name) throws InterruptedException {
        try (var _ = one.lockExisting()) {
            var old = one.now().getSpec().getName();
            var next = one.now().toBuilder();
            StandaloneRules.check(next.getSpecBuilder().setName(bare(name)).build());
            claim(bare(name));
            try {
                one.save(next);
            } finally {
                names.remove(one.now().getSpec().getName().equals(old) ? bare(name) : old);
            }
            one.work().networks().keepAttachments();
            if (one.now().getPhase() == Phase.RUNNING) {
                one.work().steps().relink();
            }
            one.work().events().publish("rename", Map.of("oldName", "/" + old));
        }
    }

    void forget(Standalone one) {
        byKey.remove(one.now().getKey());
        names.remove(one.now().getSpec().getName());
    }

    /** The ids of the containers, running or not, that use each volume, by volume name. */
    public Map<String, Set<String>> volumeUsers() {
        var users = new TreeMap<String, Set<String>>();
        for (var one : all()) {
            var work = one.work();
            work.steps()
                    .volumes()
                    .forEach(name ->
                            users.computeIfAbsent(name, _ -> new TreeSet<>()).add(work.id()));
        }
        return users;
    }

    boolean isLastUser(String volume) {
        return volumeUsers().getOrDefault(volume, Set.of()).size() <= 1;
    }

    /**
     * Stops the containers in overlay networks, which belong to the cluster. Returns whether other containers still
     * need the node's egress network.
     */
    public boolean leaveCluster() {
        each(
                one -> one.work().assigned().task().getNetworksList().stream()
                        .anyMatch(one.work().networks()::isOverlay),
                one -> one.stop(StopOrder.USUAL));
        return all().stream().anyMatch(one -> one.now().getPhase() != Phase.RESTING);
    }

    /** Stops the containers for a host shutdown. They stay recorded as running, so that their policies restart them. */
    public void stopWithHost() {
        close();
        each(
                one -> one.now().getPhase() == Phase.RUNNING,
                one -> one.work().steps().stop(StopOrder.USUAL));
    }

    private interface Action {
        void run(Standalone one) throws InterruptedException;
    }

    /** Handles the containers in parallel. A failure of one does not affect the others. */
    private void each(Predicate<Standalone> which, Action action) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            all().stream()
                    .filter(which)
                    .forEach(one -> threads.execute(() -> {
                        try {
                            action.run(one);
                        } catch (RuntimeException | InterruptedException e) {
                            LOG.log(
                                    System.Logger.Level.WARNING,
                                    "container {0}: {1}",
                                    one.now().getSpec().getName(),
                                    e.getMessage());
                        }
                    }));
        }
    }

    @Override
    public void close() {
        all().forEach(Standalone::close);
    }
}
