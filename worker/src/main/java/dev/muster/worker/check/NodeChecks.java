package dev.muster.worker.check;

import dev.muster.api.NodeProblem;
import dev.muster.worker.health.HealthMonitor;
import dev.muster.worker.health.Prober;
import dev.muster.worker.volume.LocalVolumes;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What is wrong with this node's runtime and disks. Its thread never waits for either. Thread-safe. */
public final class NodeChecks implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(NodeChecks.class.getName());
    private static final Duration TICK = Duration.ofSeconds(1);

    private final Disks disks;
    private final Supplier<Optional<NodeProblem>> runtime;
    private final HealthMonitor health;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile List<NodeProblem> problems = List.of();

    /** @param runtime must not block */
    public NodeChecks(
            Path dataDir, LocalVolumes volumes, Supplier<Optional<NodeProblem>> runtime, HealthMonitor health) {
        this.disks = new Disks(dataDir, volumes);
        this.runtime = runtime;
        this.health = health;
    }

    public void start() {
        Thread.ofPlatform().daemon().name("node-checks").start(this::run);
    }

    private void run() {
        try {
            do {
                try {
                    tick();
                } catch (RuntimeException e) {
                    LOG.log(Level.WARNING, "cannot check the runtime and the disks: {0}", e.toString());
                }
            } while (!closed.await(TICK.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    void tick() {
        disks.tick();
        var ofRuntime = runtime.get();
        if (ofRuntime.isPresent() && ofRuntime.get().getFailedCheck() == NodeProblem.Check.RUNTIME) {
            health.runtimeFails(ofRuntime.get().getMessage());
        }
        var before = failures();
        // A disk comes first, because the runtime may only be waiting for it.
        problems = Stream.concat(disks.problems().stream(), ofRuntime.stream()).toList();
        var now = failures();
        if (!now.equals(before)) {
            // The log may be on the disk that hangs.
            Thread.startVirtualThread(() -> LOG.log(
                    now.isEmpty() ? Level.INFO : Level.WARNING,
                    now.isEmpty() ? "the runtime and the disks work again" : "this node gets no new tasks: " + now));
        }
    }

    private String failures() {
        return problems.stream()
                .filter(problem -> problem.getFailedCheck() != NodeProblem.Check.NONE)
                .map(NodeProblem::getMessage)
                .collect(Collectors.joining("; "));
    }

    public List<NodeProblem> problems() {
        return problems;
    }

    /** Watches, from now on, the disks of a container with these volumes. */
    public Prober.HostWatch watch(List<String> volumes) {
        var stalls = new LinkedHashMap<DiskCheck, Long>();
        disks.usedWith(volumes).forEach(disk -> stalls.put(disk, disk.stalls()));
        return () -> {
            for (var disk : stalls.entrySet()) {
                var trouble = disk.getKey().troubleSince(disk.getValue());
                if (trouble.isPresent()) {
                    return trouble;
                }
            }
            return Optional.empty();
        };
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
