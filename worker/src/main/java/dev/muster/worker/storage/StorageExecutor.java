package dev.muster.worker.storage;

import dev.muster.api.StorageReport;
import dev.muster.api.StorageWork;
import dev.muster.host.StateLock;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs each assigned work once, on a thread of its own, and keeps its report for as long as it is assigned. Runs that
 * need the same directory run one after the other. Nothing is stored, because work holds passwords: a new process waits
 * for the managers. Thread-safe.
 */
public final class StorageExecutor implements AutoCloseable {
    private static final Logger LOG = System.getLogger(StorageExecutor.class.getName());
    /** Longer than a program gets to end. */
    private static final Duration CLOSING_TIMEOUT = Duration.ofSeconds(10);

    private final StorageLayout layout;
    private final Map<StorageWork.KindCase, StorageHandler> handlers = new ConcurrentHashMap<>();
    private final StateLock lock = new StateLock();

    // Guarded by the lock.
    private final Map<String, Run> assigned = new HashMap<>();
    /** The runs whose threads have not ended, including those that are no longer assigned. */
    private final Set<Run> alive = new HashSet<>();

    private final Set<Path> claimed = new HashSet<>();
    private boolean known;
    private boolean closed;
    private Consumer<StorageWork> failed = _ -> {};

    private final class Run {
        final StorageWork work;
        final Thread thread = Thread.ofVirtual().name("storage-work").unstarted(() -> execute(this));

        @Nullable
        StorageReport report;

        Run(StorageWork work) {
            this.work = work;
        }
    }

    public StorageExecutor(StorageLayout layout) {
        this.layout = layout;
    }

    public void handle(StorageWork.KindCase kind, StorageHandler handler) {
        handlers.put(kind, handler);
    }

    /** @param listener gets each work that fails while it is assigned, and must not block */
    void onFailure(Consumer<StorageWork> listener) {
        lock.update(() -> failed = listener);
    }

    /** Sets all work of this node, by id. Returns at once. */
    public void assign(Map<String, StorageWork> next) {
        try (var _ = lock.hold()) {
            if (closed) {
                return;
            }
            known = true;
            for (var id : Set.copyOf(assigned.keySet())) {
                if (!next.containsKey(id)) {
                    Objects.requireNonNull(assigned.remove(id)).thread.interrupt();
                }
            }
            for (var work : next.values()) {
                if (!assigned.containsKey(work.getId())) {
                    var run = new Run(work);
                    assigned.put(work.getId(), run);
                    alive.add(run);
                    run.thread.start();
                }
            }
        }
    }

    /** Abandons all work. It is unknown until the next {@link #assign}. */
    public void forget() {
        try (var _ = lock.hold()) {
            assign(Map.of());
            known = false;
        }
    }

    private void execute(Run run) {
        var work = run.work;
        var report = StorageReport.newBuilder().setWorkId(work.getId());
        try (var _ = claim(layout.claims(work))) {
            var handler = handlers.get(work.getKindCase());
            if (handler == null) {
                throw new WorkFailure("this node's version of Muster cannot do that: upgrade it");
            }
            handler.run(work, report);
        } catch (InterruptedException e) {
            report.setError("the operation was interrupted");
        } catch (IOException | RuntimeException e) {
            report.setError(WorkFailure.message(e)).setSenderFailed(work.hasReceive() && WorkFailure.isOfSource(e));
        } finally {
            finish(run, report.build());
        }
    }

    private void finish(Run run, StorageReport report) {
        try (var _ = lock.hold()) {
            run.report = report;
            alive.remove(run);
            lock.signalAll();
            if (!report.getError().isEmpty() && assigned.containsValue(run)) {
                LOG.log(Level.WARNING, "volume operation {0} has failed: {1}", report.getWorkId(), report.getError());
                failed.accept(run.work);
            }
        }
    }

    /** Waits until no work uses the directories, and keeps new work from them. */
    StateLock.Held claim(Set<Path> directories) throws InterruptedException {
        try (var _ = lock.hold()) {
            lock.await(() -> Collections.disjoint(claimed, directories));
            claimed.addAll(directories);
            return () -> lock.update(() -> claimed.removeAll(directories));
        }
    }

    /** Like {@link #claim}, but empty if a work uses the directory. */
    Optional<StateLock.Held> tryClaim(Path directory) {
        return lock.read(() -> claimed.add(directory)
                ? Optional.of(() -> lock.update(() -> claimed.remove(directory)))
                : Optional.empty());
    }

    /** The work that is assigned or still ending; empty until managers have sent it. */
    Optional<List<StorageWork>> currentWork() {
        return lock.read(() -> known
                ? Optional.of(Stream.concat(assigned.values().stream(), alive.stream())
                        .map(run -> run.work)
                        .toList())
                : Optional.empty());
    }

    /** Takes the reports of finished work. */
    @FunctionalInterface
    public interface Managers {
        void accept(StorageReport report) throws InterruptedException;
    }

    /** Sends the report of each assigned work that has ended or ends, once for each call. Never returns normally. */
    public void report(Managers managers) throws InterruptedException {
        var sent = new HashSet<Run>();
        while (true) {
            var due = new ArrayList<StorageReport>();
            lock.await(() -> {
                sent.retainAll(assigned.values());
                for (var run : assigned.values()) {
                    if (run.report != null && sent.add(run)) {
                        due.add(run.report);
                    }
                }
                return !due.isEmpty();
            });
            for (var report : due) {
                managers.accept(report);
            }
        }
    }

    /** Abandons all work, and waits for its end. */
    @Override
    public void close() {
        try (var _ = lock.hold()) {
            forget();
            closed = true;
            if (!lock.await(alive::isEmpty, CLOSING_TIMEOUT)) {
                LOG.log(Level.WARNING, "still working on volumes while closing");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
