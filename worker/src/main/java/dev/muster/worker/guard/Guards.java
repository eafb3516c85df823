package dev.muster.worker.guard;

import dev.muster.api.GuardReport;
import dev.muster.api.Task;
import dev.muster.api.container.ContainerIds;
import dev.muster.host.ResourceText;
import dev.muster.host.Sleep;
import dev.muster.host.StateLock;
import dev.muster.worker.process.PidFile;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.runtime.containerd.GuardedCgroup;
import dev.muster.worker.script.InstalledScript;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The guards of this node's tasks. Only an assignment changes what a guard does: it goes on without a session, and
 * without a daemon. For a task that has no guard, all methods return at once. Thread-safe.
 */
public final class Guards implements AutoCloseable {
    /** Witnesses confirm a fence 20 s after their last answer, which leaves 5 s for the freeze. */
    public static final Duration LEASE = Duration.ofSeconds(15);

    private static final Logger LOG = System.getLogger(Guards.class.getName());
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);

    private final Path directory;
    private final String containersCgroup;
    private final Supplier<Optional<Path>> namespace;
    private final Duration lease;
    private final InstalledScript script;

    /** Keeps a guard from being added while its task is removed. */
    private final StateLock lock = new StateLock();

    private final Map<String, Entry> byContainer = new ConcurrentHashMap<>();
    private volatile Runnable listener = () -> {};

    private record Entry(String taskId, Guard guard) {}

    /**
     * @param runDir in memory, so that a guard needs no disk
     * @param namespace the pin of the network namespace of leases, once it is set up
     */
    public Guards(Path runDir, String containersCgroup, Supplier<Optional<Path>> namespace, Duration lease) {
        this.directory = runDir.toAbsolutePath().normalize().resolve("guards");
        this.containersCgroup = containersCgroup;
        this.namespace = namespace;
        this.lease = lease;
        this.script = InstalledScript.of(
                runDir.toAbsolutePath().resolve("guard.sh"), ResourceText.of(Guards.class, "guard.sh"));
    }

    /** Sets who is told when the {@link #reports} have changed. It must not block. */
    public void whenChanged(Runnable told) {
        listener = told;
    }

    /** By task id. A guard that has not finished its first round is missing. */
    public Map<String, GuardReport> reports() {
        var reports = new TreeMap<String, GuardReport>();
        byContainer.values().forEach(one -> one.guard().report().ifPresent(last -> reports.put(one.taskId(), last)));
        return reports;
    }

    /**
     * Follows the lease of a guarded task, and kills the task once it is replaced.
     *
     * @param ended whether it has ended on this node, which it does before {@link #remove}
     */
    public void assign(Task task, BooleanSupplier ended) {
        try (var _ = lock.hold()) {
            var known = guard(ContainerIds.of(task.getId()));
            if (known.isPresent()) {
                known.get().assign(task);
            } else if (!ended.getAsBoolean()) {
                add(task);
            }
        }
    }

    private void add(Task task) {
        var cgroup = cgroup(task.getId());
        var process = process(task.getId());
        if (!cgroup.exists()) {
            try {
                // Its times would be from before the host's start.
                process.remove();
            } catch (IOException e) {
                throw RuntimeFailure.internal("cannot remove the last guard of task " + task.getId(), e);
            }
        }
        var guard = new Guard(this, cgroup, process, task);
        byContainer.put(cgroup.containerId(), new Entry(task.getId(), guard));
        guard.start();
    }

    /** No thaw can be expected for this task any more, so it is killed as soon as it is frozen. */
    public void abandon(String taskId) {
        guard(ContainerIds.of(taskId)).ifPresent(Guard::abandon);
        var cgroup = cgroup(taskId);
        if (cgroup.isFrozen()) {
            cgroup.kill();
        }
    }

    /** Waits until the container may run. Returns a number that is larger if it has been frozen since the last call. */
    public long awaitThaw(String containerId) throws InterruptedException {
        var guard = guard(containerId);
        while (guard(containerId).filter(Guard::holds).isPresent()) {
            guard.ifPresent(Guard::noteFreeze);
            Sleep.interruptibly(Guard.POLL);
        }
        return guard.map(Guard::freezes).orElse(0L);
    }

    /** Waits until the container is thawed. False if it is still frozen after that time, or was killed meanwhile. */
    public boolean awaitThaw(String containerId, Duration atMost) throws InterruptedException {
        var cgroup = GuardedCgroup.of(containersCgroup, containerId);
        for (var left = atMost; cgroup.isFrozen(); left = left.minus(Guard.POLL)) {
            if (!left.isPositive() || !cgroup.hasProcesses()) {
                return false;
            }
            Sleep.interruptibly(Guard.POLL);
        }
        return true;
    }

    /** Kills what is left of the task, and then removes its guard and its cgroup. */
    public void remove(String taskId) {
        var cgroup = cgroup(taskId);
        if (!PidFile.await(() -> !cgroup.kill(), KILL_TIMEOUT)) {
            throw new RuntimeFailure(RuntimeFailure.Kind.TIMEOUT, "task " + taskId + " was killed but has not exited");
        }
        lock.read(() -> Optional.ofNullable(byContainer.remove(cgroup.containerId())))
                .ifPresent(removed -> {
                    removed.guard().close();
                    changed();
                });
        try {
            cgroup.remove(containersCgroup);
            process(taskId).remove();
        } catch (IOException e) {
            throw RuntimeFailure.internal("cannot remove the guard of task " + taskId, e);
        }
    }

    /** The tasks that have a guard, whichever daemon has started it. */
    public List<String> tasks() {
        return List.of(Objects.requireNonNullElse(directory.toFile().list(), new String[0]));
    }

    /** For a host that no daemon will follow on: kills the guarded tasks, and removes their guards and cgroups. */
    public void clear() {
        var known = byContainer.values().stream().map(Entry::taskId);
        for (var task : Stream.concat(known, tasks().stream()).distinct().toList()) {
            try {
                remove(task);
            } catch (RuntimeFailure e) {
                LOG.log(Level.WARNING, e.getMessage());
            }
        }
    }

    public boolean has(String taskId) {
        return guard(ContainerIds.of(taskId)).isPresent();
    }

    private Optional<Guard> guard(String containerId) {
        return Optional.ofNullable(byContainer.get(containerId)).map(Entry::guard);
    }

    private GuardedCgroup cgroup(String taskId) {
        return GuardedCgroup.of(containersCgroup, ContainerIds.of(taskId));
    }

    private GuardProcess process(String taskId) {
        return new GuardProcess(directory.resolve(taskId), cgroup(taskId).freezer());
    }

    Optional<Path> namespace() {
        return namespace.get();
    }

    Path script() throws IOException {
        return script.require();
    }

    Duration lease() {
        return lease;
    }

    void changed() {
        listener.run();
    }

    /** The guards go on. */
    @Override
    public void close() {
        byContainer.values().forEach(one -> one.guard().close());
    }
}
