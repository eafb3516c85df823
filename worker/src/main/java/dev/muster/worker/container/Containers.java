package dev.muster.worker.container;

import dev.muster.api.ContainerSpec;
import dev.muster.api.CreateContainerResponse;
import dev.muster.api.RestartPolicy;
import dev.muster.api.StandaloneContainer;
import dev.muster.api.StandaloneSpec;
import dev.muster.api.TaskStatus;
import dev.muster.api.Timestamps;
import dev.muster.api.container.ContainerIds;
import dev.muster.api.container.Signals;
import dev.muster.worker.container.ContainerFailure.Kind;
import dev.muster.worker.health.HealthWatch;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageService;
import dev.muster.worker.runtime.ContainerExit;
import dev.muster.worker.runtime.ContainerSummary;
import dev.muster.worker.runtime.ImageHandle;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.task.AssignedTask;
import dev.muster.worker.task.ContainerEvents;
import dev.muster.worker.task.NodeServices;
import dev.muster.worker.task.StopOrder;
import dev.muster.worker.task.TaskControllers;
import dev.muster.worker.task.TaskNames;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * The containers of this node: finds them, and carries out users' requests. Any thread; blocks. Throws
 * {@link ContainerFailure} if a request is not possible, and {@link RuntimeFailure} if the runtime fails.
 */
public final class Containers {
    /** The timeout of a single wait for a container's end. The wait is then repeated. */
    private static final Duration MAX_WAIT = Duration.ofHours(1);

    /** Lists show this many characters of an id. */
    private static final int SHOWN = 12;

    private final NodeServices node;
    private final Supplier<TaskControllers> controllers;
    private final Optional<Standalones> standalones;

    /**
     * @param controllers called each time: leaving the cluster replaces them
     * @param standalones empty if the runtime does not support them
     */
    public Containers(NodeServices node, Supplier<TaskControllers> controllers, Optional<Standalones> standalones) {
        this.standalones = standalones;
        this.node = node;
        this.controllers = controllers;
    }

    public NodeServices node() {
        return node;
    }

    private List<AssignedTask> tasks() {
        var tasks = new ArrayList<>(controllers.get().tasks());
        standalones.ifPresent(
                own -> own.all().forEach(one -> tasks.add(one.work().assigned())));
        return tasks;
    }

    private Optional<Standalone> standalone(String key) {
        return standalones.flatMap(all -> all.withKey(key));
    }

    /** Empty if the container belongs to a service. */
    public Optional<Standalone> standalone(TaskContainer container) {
        return container.standalone().map(own -> standalone(own.getKey()).orElseThrow(() -> none(container.id())));
    }

    /** Finds a stand-alone container. For a service's container, fails as {@link ContainerFailure#ofService}. */
    public Standalone own(String reference, String instead) {
        var found = get(reference);
        return standalone(found).orElseThrow(() -> ContainerFailure.ofService(found.task(), instead));
    }

    public Standalones standalones() {
        return standalones.orElseThrow(
                () -> new ContainerFailure(Kind.UNSUPPORTED, "this node has no stand-alone containers"));
    }

    /** Makes a stand-alone container. Another one that it names in vain is not "not found": clients would pull the image. */
    public CreateContainerResponse create(StandaloneSpec spec) throws InterruptedException {
        return standalones()
                .create(
                        spec,
                        other ->
                                find(other).orElseThrow(() -> ContainerFailure.invalid("No such container: " + other)));
    }

    public ContainerEvents events(TaskContainer container) {
        return new ContainerEvents(node.events(), container.assigned());
    }

    /** Works with the files that a container's process sees. */
    public interface FileWork {
        void with(TaskContainer container, int pid) throws IOException;
    }

    /** A stopped stand-alone container cannot start meanwhile. A service's container loses its files when it ends. */
    public void withFiles(String reference, FileWork work) throws IOException, InterruptedException {
        var found = get(reference);
        var own = standalone(found);
        if (own.isPresent()) {
            try (var _ = own.get().lockExisting()) {
                var resting = own.get().work();
                if (resting.now().getPhase() != StandaloneContainer.Phase.RUNNING) {
                    try {
                        resting.prepareIdle();
                        work.with(
                                found,
                                node.runtime().find(found.id()).orElseThrow().pid());
                    } finally {
                        resting.release();
                    }
                    return;
                }
            }
        }
        var running = running(found.id());
        if (running.pid() == 0) {
            throw ContainerFailure.notRunning(running);
        }
        work.with(running, running.pid());
    }

    /** The containers with files on disk: those in the runtime, and stopped stand-alone containers. */
    public List<ContainerSummary> onDisk() {
        var found = new TreeMap<String, ContainerSummary>();
        standalones.ifPresent(own ->
                own.all().forEach(one -> found.put(one.work().id(), one.work().resting())));
        node.runtime().list().forEach(summary -> found.put(summary.id(), summary));
        return List.copyOf(found.values());
    }

    /** The tasks and containers that use each volume, by volume name. */
    public Map<String, Set<String>> volumeUsers() {
        var users = controllers.get().volumeUsers();
        standalones.ifPresent(own -> own.volumeUsers()
                .forEach((name, ids) ->
                        users.computeIfAbsent(name, _ -> new TreeSet<>()).addAll(ids)));
        return users;
    }

    /** See {@link TaskControllers#hasLeft}. */
    public boolean hasLeft(String taskId, String volume) {
        return controllers.get().hasLeft(taskId, volume);
    }

    /** All containers, newest first. */
    public List<TaskContainer> all() {
        Map<String, ContainerSummary> present = new HashMap<>();
        node.runtime().list().forEach(summary -> present.put(summary.id(), summary));
        return tasks().stream()
                .map(task -> container(task, Optional.ofNullable(present.get(ContainerIds.of(task.id())))))
                .flatMap(Optional::stream)
                .sorted(Comparator.comparing(TaskContainer::createdAt)
                        .reversed()
                        .thenComparing(TaskContainer::id))
                .toList();
    }

    /** Empty if the task has no container yet. */
    private Optional<TaskContainer> container(AssignedTask task, Optional<ContainerSummary> present) {
        var own = standalone(task.id());
        if (own.isPresent()) {
            return Optional.of(container(own.get(), present));
        }
        var status = controllers.get().status(task.id()).orElse(TaskStatus.getDefaultInstance());
        if (present.isEmpty() && status.getContainer().getContainerId().isEmpty()) {
            return Optional.empty();
        }
        var spec = node.directories().spec(task.id()).orElse(ContainerSpec.getDefaultInstance());
        return Optional.of(new TaskContainer(
                task,
                status,
                spec,
                node.defaults().log(task),
                present,
                present.map(ContainerSummary::createdAt)
                        .or(() -> node.directories().madeAt(task.id()))
                        .orElseGet(() -> node.clock().instant()),
                node.directories().startedAt(task.id()),
                image(present.map(ContainerSummary::imageName).orElse(spec.getImage())),
                controllers.get().health(task.id()).map(Containers::health),
                Optional.empty()));
    }

    private TaskContainer container(Standalone one, Optional<ContainerSummary> present) {
        var work = one.work();
        var now = work.now();
        return new TaskContainer(
                work.assigned(),
                now.getStatus(),
                now.getContainer(),
                now.getSpec().getLogDriver(),
                present,
                Timestamps.instant(now.getCreatedAt()),
                now.hasStartedAt() ? Optional.of(Timestamps.instant(now.getStartedAt())) : Optional.empty(),
                image(now.getImage()),
                one.health().map(Containers::health),
                Optional.of(now));
    }

    private static TaskContainer.Health health(HealthWatch watch) {
        return new TaskContainer.Health(watch.state(), watch.recent());
    }

    private Optional<ImageHandle> image(String name) {
        try {
            return node.images().find(ImageService.reference(name));
        } catch (ImageFailure | RuntimeFailure e) {
            return Optional.empty();
        }
    }

    /**
     * Finds a container by its id or name, by its task's id, by an id prefix, or as SERVICE.SLOT or SERVICE, which mean
     * the running container.
     *
     * @throws ContainerFailure INVALID if several ids have that prefix
     */
    public Optional<TaskContainer> find(String reference) {
        return exact(reference)
                .or(() -> best(reference))
                .or(() -> withPrefix(reference).flatMap(this::container));
    }

    /** Finds a container only by a reference that is unique in the cluster: a full name, or at least a short id. */
    public Optional<TaskContainer> exact(String reference) {
        return exactTask(reference).flatMap(this::container);
    }

    /** The task of the {@link #exact} container. Cheaper, because the container's state is not read. */
    public Optional<AssignedTask> exactTask(String reference) {
        return tasks().stream()
                .filter(task -> TaskNames.containerName(task.task()).equals(Standalones.bare(reference)))
                .findFirst()
                .filter(this::hasContainer)
                .or(() -> reference.length() < SHOWN ? Optional.empty() : withPrefix(reference));
    }

    private boolean hasContainer(AssignedTask task) {
        var status = controllers.get().status(task.id()).orElse(TaskStatus.getDefaultInstance());
        return standalone(task.id()).isPresent()
                || !status.getContainer().getContainerId().isEmpty()
                || container(task).isPresent();
    }

    private Optional<TaskContainer> container(AssignedTask task) {
        return container(task, node.runtime().find(ContainerIds.of(task.id())));
    }

    private Optional<TaskContainer> best(String name) {
        return tasks().stream()
                .filter(task -> !name.isEmpty()
                        && standalone(task.id()).isEmpty()
                        && TaskNames.containerName(task.task()).startsWith(name + "."))
                .map(this::container)
                .flatMap(Optional::stream)
                .min(Comparator.comparing((TaskContainer each) -> !each.runs())
                        .thenComparing(TaskContainer::createdAt, Comparator.reverseOrder()));
    }

    private Optional<AssignedTask> withPrefix(String prefix) {
        var found = tasks().stream()
                .filter(task -> !prefix.isEmpty()
                        && (ContainerIds.of(task.id()).startsWith(prefix)
                                || task.id().equals(prefix)
                                || (standalone(task.id()).isEmpty() && task.id().startsWith(prefix))))
                .filter(this::hasContainer)
                .toList();
        if (found.size() > 1) {
            throw ContainerFailure.invalid("Multiple IDs found with provided prefix: " + prefix);
        }
        return found.stream().findFirst();
    }

    /** The container that a user means. Fails with NOT_FOUND if there is none. */
    public TaskContainer get(String reference) {
        return find(reference).orElseThrow(() -> none(reference));
    }

    /** Uses Docker's wording, which clients match on. */
    public static ContainerFailure none(String reference) {
        return new ContainerFailure(Kind.NOT_FOUND, "No such container: " + reference);
    }

    /** The container that a user means. Fails with CONFLICT if it is not running. */
    public TaskContainer running(String reference) {
        var found = get(reference);
        if (!found.runs()) {
            throw ContainerFailure.notRunning(found);
        }
        return found;
    }

    public void notePaused(TaskContainer container, boolean paused) {
        controllers.get().notePaused(container.task().getId(), paused);
    }

    /** Sends a signal to the container's first process. An empty signal kills it immediately. */
    public void kill(TaskContainer container, String signal) throws InterruptedException {
        int number = signal(signal.isEmpty() ? "KILL" : signal);
        if (container.runs()) {
            events(container).publish("kill", Map.of("signal", Integer.toString(number)));
        }
        var own = standalone(container);
        boolean reached = own.isPresent()
                ? own.get().signal(number)
                : container.runs() && node.runtime().kill(container.id(), number, false);
        if (!reached) {
            throw ContainerFailure.notRunning(container);
        }
    }

    private static int signal(String signal) {
        try {
            return Signals.number(signal);
        } catch (IllegalArgumentException e) {
            throw ContainerFailure.invalid(String.valueOf(e.getMessage()));
        }
    }

    /** Returns when the container has ended; false if it was not running. */
    public boolean stop(TaskContainer container, StopOrder how) throws InterruptedException {
        how.signal().ifPresent(Containers::signal);
        var own = standalone(container);
        if (own.isPresent()) {
            return own.get().stop(how);
        }
        if (!container.runs()) {
            return false;
        }
        controllers.get().stop(container.task().getId(), how);
        return true;
    }

    /**
     * Stops the container so that its service replaces it, because a task only ever has one container. Returns when the
     * container has ended. A stand-alone container is restarted instead.
     *
     * @param who the user to name in the task's error
     */
    public void replace(TaskContainer container, StopOrder how, String who) throws InterruptedException {
        how.signal().ifPresent(Containers::signal);
        var own = standalone(container);
        if (own.isPresent()) {
            own.get().restart(how);
            return;
        }
        if (!container.runs()) {
            throw ContainerFailure.notRunning(container);
        }
        if (container.service().getRestart().getCondition() == RestartPolicy.Condition.NONE) {
            throw ContainerFailure.conflict("service " + container.task().getServiceName()
                    + " does not replace exited containers (--restart-condition none): stop this one, and"
                    + " update the service with --force to get another");
        }
        controllers.get().replace(container.task().getId(), "restarted by " + who, how);
        await(container);
    }

    /** Waits without a timeout until the container ends; returns its exit code. */
    public int await(TaskContainer container) throws InterruptedException {
        while (container.state() != TaskContainer.State.EXITED) {
            try {
                var exit = node.runtime().await(container.id(), MAX_WAIT).map(ContainerExit::exitCode);
                if (exit.isPresent()) {
                    return exit.get();
                }
            } catch (RuntimeFailure e) {
                if (e.kind() != RuntimeFailure.Kind.NOT_FOUND) {
                    throw e;
                }
                // The container has ended and was removed. Its task has the exit code.
                return controllers
                        .get()
                        .status(container.task().getId())
                        .map(status -> status.getContainer().getExitCode())
                        .orElse(ContainerExit.LOST);
            }
        }
        return container.exitCode();
    }
}
