package dev.muster.worker.storage;

import dev.muster.api.volume.StorageOperations;
import dev.muster.host.ProgramFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Deletes the copies that are no longer needed. One thread makes the passes; any thread may call {@link #discard}. */
final class Sweeper {
    private static final Logger LOG = System.getLogger(Sweeper.class.getName());
    private static final Duration PAUSE = Duration.ofMinutes(1);
    private static final Duration KEPT = Duration.ofDays(1);
    private static final Duration KEPT_AFTER_FAILOVER = Duration.ofDays(7);

    /** A copy that has expired this long ago has probably seen its host switched off, or a jump of the clock. */
    private static final Duration OVERDUE = Duration.ofDays(6);

    /** Between two steps of an operation, as while its tasks stop, a node has no work of it. */
    private static final Duration KEPT_INCOMING = Duration.ofMinutes(30);

    private static final Pattern ASIDE = Pattern.compile("(\\d{1,12})-.*");

    private final StorageLayout layout;
    private final StorageExecutor executor;
    private final UnaryOperator<Set<String>> mayDelete;
    private final Queue<String> discarded = new ConcurrentLinkedQueue<>();
    private final Semaphore due = new Semaphore(0);
    /** Since when each operation's incoming directory has had no work. */
    private final Map<Path, Instant> idle = new HashMap<>();

    private final Set<Path> logged = new HashSet<>();

    /** @param mayDelete as {@link dev.muster.worker.volume.VolumeReporter#mayDelete} */
    Sweeper(StorageLayout layout, StorageExecutor executor, UnaryOperator<Set<String>> mayDelete) {
        this.mayDelete = mayDelete;
        this.layout = layout;
        this.executor = executor;
    }

    /** Has the operation's incoming directories deleted now. Does not wait, so that no report is delayed. */
    void discard(String operationId) {
        discarded.add(operationId);
        due.release();
    }

    void awaitNext() throws InterruptedException {
        var _ = due.tryAcquire(PAUSE.toNanos(), TimeUnit.NANOSECONDS);
    }

    void pass(Instant now) throws InterruptedException {
        var old = now.minus(KEPT);
        sweepIncoming(now);
        sweepAside(now);
        for (var kind : List.of("clone", "backup")) {
            for (var clone : entries(layout.root().resolve(kind))) {
                if (clone.toFile().lastModified() < old.toEpochMilli()) {
                    delete(clone);
                }
            }
        }
    }

    /** Only the managers know whether an old copy is all that is left of its volume. */
    private void sweepAside(Instant now) throws InterruptedException {
        var expired = new HashMap<Path, List<String>>();
        for (var entry : entries(layout.aside())) {
            var name = ASIDE.matcher(entry.getFileName().toString());
            if (name.matches() && hasHadItsTime(entry, Instant.ofEpochSecond(Long.parseLong(name.group(1))), now)) {
                expired.put(
                        entry,
                        entries(entry).stream()
                                .map(copy -> copy.getFileName().toString())
                                .toList());
            }
        }
        var allowed =
                mayDelete.apply(expired.values().stream().flatMap(List::stream).collect(Collectors.toSet()));
        for (var place : expired.entrySet()) {
            if (allowed.containsAll(place.getValue())) {
                delete(place.getKey());
            }
        }
    }

    /**
     * An overdue copy gets its time anew. The directory's modification time keeps the start across restarts. It is also
     * the start after a failover, since the name has the time at which the node was still away.
     */
    private static boolean hasHadItsTime(Path entry, Instant named, Instant now) {
        boolean failover = StorageOperations.isOfFailover(entry.getFileName().toString());
        var expired = now.minus(failover ? KEPT_AFTER_FAILOVER : KEPT);
        var overdue = expired.minus(OVERDUE);
        var since = failover || named.isBefore(overdue)
                ? Instant.ofEpochMilli(entry.toFile().lastModified())
                : named;
        if (since.isBefore(overdue)) {
            // If this fails, the copy stays.
            var _ = entry.toFile().setLastModified(now.toEpochMilli());
            return false;
        }
        return since.isBefore(expired);
    }

    private void sweepIncoming(Instant now) throws InterruptedException {
        var failed = new HashSet<String>();
        for (var id = discarded.poll(); id != null; id = discarded.poll()) {
            failed.add(id);
        }
        var present = entries(layout.root().resolve("incoming"));
        idle.keySet().retainAll(present);
        for (var directory : present) {
            var id = directory.getFileName().toString();
            boolean needed = executor.currentWork()
                    .map(all ->
                            all.stream().anyMatch(work -> work.getOperationId().equals(id)))
                    .orElse(true);
            if (needed) {
                idle.remove(directory);
            }
            if (failed.contains(id)
                    || (!needed
                            && idle.computeIfAbsent(directory, _ -> now)
                                    .plus(KEPT_INCOMING)
                                    .isBefore(now))) {
                for (var copy : entries(directory)) {
                    delete(copy);
                }
                // This fails if a copy is in use or has stayed.
                var _ = directory.toFile().delete();
            }
        }
    }

    private void delete(Path tree) throws InterruptedException {
        var claim = executor.tryClaim(tree);
        if (claim.isEmpty()) {
            return;
        }
        try (var _ = claim.get()) {
            Disk.delete(tree);
            logged.remove(tree);
        } catch (WorkFailure | ProgramFailure e) {
            warn(tree, e);
        }
    }

    private List<Path> entries(Path directory) {
        try (var entries = Files.list(directory)) {
            return entries.sorted().toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException | UncheckedIOException e) {
            warn(directory, e);
            return List.of();
        }
    }

    private void warn(Path path, Exception failure) {
        if (logged.add(path)) {
            LOG.log(Level.WARNING, "cannot clean up {0}: {1}", path, WorkFailure.message(failure));
        }
    }
}
