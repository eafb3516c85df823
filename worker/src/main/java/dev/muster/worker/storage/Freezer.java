package dev.muster.worker.storage;

import dev.muster.host.DurationText;
import dev.muster.host.StateLock;
import dev.muster.worker.runtime.ContainerRuntime;
import dev.muster.worker.runtime.ContainerSummary;
import dev.muster.worker.runtime.ContainerSummary.Phase;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.volume.VolumeHolds;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Pauses the containers of volumes for a moment, one freeze at a time. It first notes them in a file, so that the next
 * process resumes them if this one dies. Thread-safe.
 */
final class Freezer {
    private static final Logger LOG = System.getLogger(Freezer.class.getName());
    static final Duration LIMIT = Duration.ofSeconds(10);
    private static final Executor THREADS =
            step -> Thread.ofVirtual().name("freeze").start(step);

    private final VolumeUsers users;
    private final ContainerRuntime runtime;
    private final VolumeHolds holds;
    private final Path file;
    private final Duration limit;
    private final StateLock turn = new StateLock();

    interface Step {
        void run() throws IOException, InterruptedException;
    }

    Freezer(VolumeUsers users, Path file, Duration limit) {
        this.users = users;
        this.runtime = users.containers().node().runtime();
        this.holds = users.containers().node().volumes().holds();
        this.file = file;
        this.limit = limit;
    }

    /** Runs the step while no container can write to the volumes. */
    void freeze(Set<String> names, Step step) throws IOException, InterruptedException {
        try (var _ = turn.holdInterruptibly();
                var _ = holds.hold(names);
                var copier = Executors.newVirtualThreadPerTaskExecutor()) {
            resumeAll();
            if (Files.exists(file)) {
                throw new WorkFailure("containers are still paused after an earlier clone: see the node's log");
            }
            var found = users.of(names);
            var running = found.stream()
                    .filter(one -> one.phase() == Phase.RUNNING)
                    .map(ContainerSummary::id)
                    .toList();
            Files.write(file, running);
            try {
                // A pause that an interrupt cancels could still take effect after the thaw.
                var paused = new ArrayList<>(CompletableFuture.supplyAsync(
                                () -> running.stream().filter(this::pause).toList(), THREADS)
                        .join());
                found.stream().filter(one -> one.phase() == Phase.PAUSED).forEach(one -> paused.add(one.id()));
                copier.submit(() -> {
                            step.run();
                            return null;
                        })
                        .get(limit.toNanos(), TimeUnit.NANOSECONDS);
                if (!paused.stream().allMatch(id -> is(id, Phase.PAUSED))) {
                    throw new WorkFailure("a container was stopped or unpaused while volume " + String.join(", ", names)
                            + " was cloned: try again");
                }
            } catch (TimeoutException e) {
                throw new WorkFailure(
                        "cloning volume " + String.join(", ", names) + " would pause its containers for more than "
                                + DurationText.exact(limit)
                                + ": keep the node's volumes on xfs or btrfs. The label muster.backup.mode=live needs no pause, but a database in such a backup may not open");
            } catch (ExecutionException | CompletionException e) {
                throw new WorkFailure(String.valueOf(
                        Objects.requireNonNullElse(e.getCause(), e).getMessage()));
            } finally {
                copier.shutdownNow();
                CompletableFuture.runAsync(this::resumeAll, THREADS).join();
            }
        }
    }

    /** False if the container has ended meanwhile. */
    private boolean pause(String id) {
        try {
            runtime.freeze(id);
            return true;
        } catch (RuntimeFailure e) {
            if (is(id, Phase.RUNNING)) {
                throw e;
            }
            return is(id, Phase.PAUSED);
        }
    }

    private boolean is(String id, Phase phase) {
        return runtime.find(id).filter(found -> found.phase() == phase).isPresent();
    }

    /** Resumes the containers that an earlier process, or a failed attempt, has left paused. */
    void thaw() {
        try (var _ = turn.hold()) {
            resumeAll();
        }
    }

    private void resumeAll() {
        try {
            if (!Files.exists(file)) {
                return;
            }
            var paused =
                    Files.readAllLines(file).stream().filter(id -> !resume(id)).toList();
            holds.leftPaused(paused);
            if (paused.isEmpty()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            LOG.log(Level.WARNING, "cannot read which containers are frozen: {0}", e.toString());
        }
    }

    /** Without a look at it first: a container whose state cannot be read counts as running. */
    private boolean resume(String id) {
        try {
            runtime.resume(id);
            return true;
        } catch (RuntimeFailure e) {
            if (!e.temporary() && !is(id, Phase.PAUSED)) {
                return true;
            }
            LOG.log(Level.WARNING, "container {0} stays paused after a clone, for now: {1}", id, e.getMessage());
            return false;
        }
    }
}
