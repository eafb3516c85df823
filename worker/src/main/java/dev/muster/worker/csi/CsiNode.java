package dev.muster.worker.csi;

import dev.muster.api.CsiDriver;
import dev.muster.api.CsiReport;
import dev.muster.api.CsiWork;
import dev.muster.api.volume.ClusterVolumes;
import dev.muster.host.StateLock;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Makes one attempt for each assigned work, on a thread of its own, and mounts cluster volumes for tasks. Works are not
 * stored, because they hold secrets: a new process leaves all mounts alone until managers have spoken. A hung call
 * delays only its own volume. Thread-safe; throws {@link CsiFailure}.
 */
public final class CsiNode implements AutoCloseable {
    private static final Logger LOG = System.getLogger(CsiNode.class.getName());

    /** How often drivers, and mounts that are no longer assigned, are looked for. */
    private static final Duration PERIOD = Duration.ofSeconds(2);

    /** The wait for an attachment, or for a container's cleanup, before the reason is reported. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final CsiDrivers drivers;
    private final CsiMounts mounts;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofVirtual().name("csi").factory());
    private final StateLock lock = new StateLock();

    // Guarded by the lock.
    private Map<String, CsiWork> workById = Map.of();
    private final Map<String, CsiReport> reports = new HashMap<>();
    private final Set<String> busy = new HashSet<>();
    private boolean known;

    public CsiNode(Path dataDir, Path runDir) {
        this.drivers = new CsiDrivers(runDir);
        this.mounts = new CsiMounts(dataDir, drivers);
    }

    /** Begins to watch the drivers. */
    public void start() {
        var _ = timer.scheduleWithFixedDelay(this::tend, 0, PERIOD.toMillis(), TimeUnit.MILLISECONDS);
    }

    public List<CsiDriver> drivers() {
        return drivers.describe();
    }

    /**
     * What the container of a driver needs.
     *
     * @param sockets the directory for its socket
     * @param shared the directory in which it mounts, at the same path as on the host
     */
    public record DriverPaths(Path sockets, Path shared) {}

    public DriverPaths addDriver(String taskId, String label) {
        try {
            return new DriverPaths(drivers.register(taskId, label), mounts.shared());
        } catch (IOException e) {
            throw new CsiFailure("could not create the directories of a CSI driver", e);
        }
    }

    /** Sets all work of this node, by id. Returns at once. */
    public void assign(Map<String, CsiWork> next) {
        lock.update(() -> {
            for (var work : next.values()) {
                if (work.getType() != CsiWork.Type.USE && !workById.containsKey(work.getId())) {
                    Thread.ofVirtual().name("csi-work").start(() -> execute(work));
                }
            }
            workById = next;
            reports.keySet().retainAll(next.keySet());
            known = true;
        });
    }

    private void execute(CsiWork work) {
        var report = CsiReport.newBuilder().setWorkId(work.getId());
        boolean here = work.getType() == CsiWork.Type.RELEASE;
        try {
            if (here) {
                var _ = lock.await(
                        () -> mounts.users(work.getAttachment().getId()).isEmpty(), PATIENCE);
            }
            try (var _ = claim(
                    here ? name(work) : name(work) + "/" + work.getAttachment().getCsiNodeId())) {
                if (!lock.read(() -> workById.containsKey(work.getId()))) {
                    return;
                }
                if (here) {
                    mounts.unmount(work.getAttachment().getId());
                } else {
                    control(work, report);
                }
            }
        } catch (IOException | InterruptedException | RuntimeException e) {
            report.setError(e instanceof CsiFailure ? String.valueOf(e.getMessage()) : e.toString());
        }
        lock.update(() -> reports.put(work.getId(), report.build()));
    }

    private void control(CsiWork work, CsiReport.Builder report) {
        try (var driver = drivers.connect(work.getSpec().getDriver().getName(), true)) {
            switch (work.getType()) {
                case CREATE -> report.setCreated(driver.create(work));
                case ATTACH -> report.putAllContext(driver.attach(work));
                case DETACH -> driver.detach(work);
                case DELETE -> driver.delete(work);
                case USE, RELEASE, UNRECOGNIZED ->
                    throw new CsiFailure("this version of Muster cannot do that: upgrade it", false);
            }
        }
    }

    /** Sends the report of each assigned work that has ended or ends, once for each call. Never returns normally. */
    public void report(Consumer<CsiReport> managers) throws InterruptedException {
        var sent = new HashSet<String>();
        while (true) {
            var due = new ArrayList<CsiReport>();
            lock.await(() -> {
                sent.retainAll(reports.keySet());
                reports.values().stream()
                        .filter(report -> !sent.contains(report.getWorkId()))
                        .forEach(due::add);
                return !due.isEmpty();
            });
            for (var report : due) {
                managers.accept(report);
                sent.add(report.getWorkId());
            }
        }
    }

    /** Mounts the volume unless it is mounted, and returns where. Release it with {@link #release}. */
    public Path use(String taskId, String name) throws InterruptedException {
        var _ = lock.await(() -> assigned(name).filter(CsiNode::isReady).isPresent(), PATIENCE);
        try (var _ = claim(name)) {
            var work = lock.read(() -> assigned(name));
            if (work.filter(CsiNode::isReady).isEmpty()) {
                var error = work.map(one -> one.getAttachment().getStep().getError())
                        .orElse("");
                throw new CsiFailure(
                        "waiting for volume " + name + " to be attached" + (error.isEmpty() ? "" : ": " + error), true);
            }
            return mounts.mount(work.get(), taskId);
        } catch (IOException e) {
            throw new CsiFailure("could not mount volume " + name, e);
        }
    }

    private Optional<CsiWork> assigned(String name) {
        return workById.values().stream()
                .filter(work -> work.getType() == CsiWork.Type.USE && name(work).equals(name))
                .findFirst();
    }

    private static boolean isReady(CsiWork work) {
        return !work.getAttachment().hasStep();
    }

    private static String name(CsiWork work) {
        return work.getSpec().getAnnotations().getName();
    }

    /** The task's container is gone, so it uses no volume and is no driver. */
    public void release(String taskId) {
        try {
            mounts.release(taskId);
            drivers.remove(taskId);
            lock.update(() -> {});
        } catch (IOException e) {
            throw new CsiFailure("could not release the cluster volumes of task " + taskId, e);
        }
    }

    private void tend() {
        drivers.probe();
        try {
            for (var mounted : mounts.journaled()) {
                if (lock.read(() -> isAbandoned(mounted) && busy.add(name(mounted)))) {
                    Thread.ofVirtual().name("csi-unmount").start(() -> abandon(mounted));
                }
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "cannot read the journal of cluster volumes: {0}", e.getMessage());
        }
    }

    /** Whether it was detached by force, or forgotten. */
    private boolean isAbandoned(CsiWork mounted) {
        return known
                && workById.values().stream()
                        .map(CsiWork::getAttachment)
                        .noneMatch(one ->
                                one.getId().equals(mounted.getAttachment().getId())
                                        && ClusterVolumes.mayBeMounted(one));
    }

    private void abandon(CsiWork mounted) {
        try {
            mounts.unmount(mounted.getAttachment().getId());
        } catch (IOException | RuntimeException e) {
            LOG.log(Level.DEBUG, "volume {0} stays mounted for now: {1}", name(mounted), e.getMessage());
        } finally {
            lock.update(() -> busy.remove(name(mounted)));
        }
    }

    private StateLock.Held claim(String key) throws InterruptedException {
        lock.await(() -> busy.add(key));
        return () -> lock.update(() -> busy.remove(key));
    }

    /** For a host that no daemon will use: takes all mounts out of the data directory, so that it can be deleted. */
    public void clear() {
        mounts.clear();
    }

    /** Mounts stay. */
    @Override
    public void close() {
        timer.shutdown();
    }
}
