package dev.muster.node.backup;

import dev.muster.api.DataVersion;
import dev.muster.api.Repository;
import dev.muster.api.SharedImage;
import dev.muster.api.TargetSource;
import dev.muster.api.Timestamps;
import dev.muster.host.FileTrees;
import dev.muster.host.ProgramFailure;
import dev.muster.manager.ManagerConfig;
import dev.muster.manager.assembly.recovery.StateSaves;
import dev.muster.manager.control.backup.Repositories;
import dev.muster.manager.control.backup.TargetAddress;
import dev.muster.manager.control.backup.TargetCredentials;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.ImageHealth;
import dev.muster.worker.backup.Restic;
import dev.muster.worker.backup.Snapshot;
import dev.muster.worker.storage.WorkFailure;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lets the manager reach a backup target with the worker's restic. */
public record ResticRepositories(Path dataDir, String nodeId) implements Repositories {
    /** For uses that take no locks. */
    public ResticRepositories(Path dataDir) {
        this(dataDir, "");
    }

    private static final System.Logger LOG = System.getLogger(ResticRepositories.class.getName());
    private static final Map<String, Integer> KEEP =
            Map.of("last", 8, "hourly", 24, "daily", 7, "weekly", 4, "monthly", 6);

    private static final String STATE = "the cluster's state";
    private static final Comparator<Snapshot> BY_EPOCH_AND_VERSION = Comparator.comparing(
            Snapshot::version, Comparator.comparing(DataVersion::getId).thenComparingLong(DataVersion::getGeneration));

    private interface Use<T> {
        T with(Restic restic) throws InterruptedException;
    }

    @Override
    public Found open(Repository repository) {
        var address = repository.getAddress();
        // restic would create it, on this node's own disk.
        if (address.startsWith("/") && !Files.isDirectory(Path.of(address).resolveSibling("."))) {
            throw ControlFailure.invalid("there is no directory "
                    + Path.of(address).getParent() + " on this node: mount the same shared directory on all nodes");
        }
        return switch (use(repository, Restic::find)) {
            case NOTHING -> Found.NOTHING;
            case OPENED -> Found.OPENED;
            case WRONG_PASSWORD -> Found.WRONG_PASSWORD;
        };
    }

    @Override
    public void create(Repository repository) {
        use(repository, restic -> {
            restic.create();
            return repository;
        });
    }

    /**
     * Adds a state's file and its shared images to the repository.
     *
     * @param prune whether to apply the retention to the snapshots of its cluster
     */
    StateSaves.Sent send(
            Repository repository, Path file, ClusterState state, String manager, Instant at, boolean prune) {
        var clusterId = state.cluster().orElseThrow().getId();
        var version = DataVersion.newBuilder()
                .setId(HexFormat.of().toHexDigits(state.epoch()))
                .setGeneration(state.version())
                .build();
        return use(repository, restic -> {
            restic.open();
            restic.backup(
                    file.resolveSibling("."),
                    List.of(file.getFileName().toString()),
                    new Snapshot("", at, clusterId, manager, version),
                    false);
            var problem = sendImages(new ImageBackups(restic, store(), clusterId), state, manager, at);
            var epochs = StateEpochs.of(restic.snapshots(), clusterId);
            var otherWriterAt = epochs.otherWriterAt(version.getId(), at);
            if (prune && otherWriterAt.isEmpty()) {
                // The lock of a leader that has died would keep the next states waiting.
                prune(restic.withoutWaiting(), clusterId, epochs.upTo(version.getId()), problem.isEmpty());
            }
            return new StateSaves.Sent(problem, otherWriterAt);
        });
    }

    /** @param images false if an old snapshot may have the last copy of an image */
    private void prune(Restic restic, String clusterId, List<Snapshot> states, boolean images)
            throws InterruptedException {
        try {
            var last = Restic.newest(states, Instant.MAX, STATE);
            if (!latest(last, states).equals(last)) {
                throw new WorkFailure("some were made with a wrong clock, and restic would keep those");
            }
            restic.forget(List.of(clusterId), KEEP);
            if (images) {
                new ImageBackups(restic, store(), clusterId).forget();
            }
            restic.prune();
        } catch (WorkFailure | ProgramFailure e) {
            // The state has arrived. Trying again would add a snapshot each time to a target that only appends.
            LOG.log(System.Logger.Level.WARNING, "cannot remove old state backups: {0}", e.getMessage());
        }
    }

    private static Optional<String> sendImages(ImageBackups to, ClusterState state, String manager, Instant at)
            throws InterruptedException {
        // Nobody could bring back a lost image that only an old revision names.
        var wanted = ImageHealth.kept(state).stream()
                .filter(one -> one.isCurrent() || !one.isLost())
                .toList();
        try {
            return wanted.isEmpty()
                    ? Optional.empty()
                    : named(wanted, to.save(images(wanted), manager, at))
                            .map(names -> manager + " is missing layers of these shared images: " + names
                                    + ". If no other manager has them, share them again or unshare them");
        } catch (IOException | WorkFailure | ProgramFailure e) {
            return Optional.of("the shared images were not sent: " + reason(e));
        }
    }

    /** Puts the shared images of a backup into this node's store. Returns a warning if any stay missing. */
    public Optional<String> fetchImages(TargetSource from, ClusterState state, Instant savedAt) {
        var wanted = ImageHealth.kept(state);
        if (wanted.isEmpty()) {
            return Optional.empty();
        }
        return use(repository(from), restic -> {
            try {
                var backups = new ImageBackups(
                        restic, store(), state.cluster().orElseThrow().getId());
                return named(wanted, backups.restore(images(wanted), savedAt))
                        .map(names -> "The backup target is missing layers of these shared images: " + names
                                + ". Share them again.");
            } catch (IOException | WorkFailure | ProgramFailure e) {
                return Optional.of("The shared images were not restored: " + reason(e)
                        + ". Share them again, or run 'muster swarm leave --force' and repeat the restore.");
            }
        });
    }

    /** Deletes the blobs that an earlier daemon was sending or fetching when it ended. */
    public void removeLeftovers() throws IOException {
        FileTrees.delete(ImageBackups.staging(store()));
    }

    private Path store() {
        return ManagerConfig.imagesBeside(dataDir.resolve("manager"));
    }

    private static List<SharedImage> images(List<ImageHealth> all) {
        return all.stream().map(ImageHealth::image).toList();
    }

    private static Optional<String> named(List<ImageHealth> all, List<SharedImage> some) {
        return ImageHealth.names(
                all.stream().filter(one -> some.contains(one.image())).toList());
    }

    private static String reason(Exception e) {
        return e instanceof FileSystemException ? e.toString() : String.valueOf(e.getMessage());
    }

    private static Repository repository(TargetSource from) {
        return new TargetAddress(from.getAddress())
                .state(from.getPassword(), TargetCredentials.parse(from.getCredentials()));
    }

    /** Fetches a backup of the state into an empty directory, and returns its file. Writes nothing to the target. */
    public Path fetch(TargetSource from, Path directory) throws IOException {
        var state = repository(from);
        use(state, restic -> {
            restic.open();
            var notAfter = from.hasNotAfter() ? Timestamps.instant(from.getNotAfter()) : Instant.MAX;
            var states = restic.snapshots().stream()
                    .filter(one -> !ImageBackups.isOfImages(one))
                    .toList();
            var last = Restic.newest(states, notAfter, STATE);
            restic.restore(from.hasNotAfter() ? last : undisputed(latest(last, states), states), directory, false);
            return directory;
        });
        try (var files = Files.list(directory)) {
            return files.findFirst()
                    .orElseThrow(() -> ControlFailure.invalid("the snapshot in " + state.getAddress() + " is empty"));
        }
    }

    private static Snapshot undisputed(Snapshot latest, List<Snapshot> states) {
        var other = StateEpochs.of(states, latest.series()).overlapping(StateEpochs.epoch(latest));
        if (other.isPresent()) {
            throw new WorkFailure(
                    "two clusters have sent their states to this target, as after a restore while the first"
                            + " one kept running. Choose the earlier cluster with " + choice(other.get())
                            + ", or the restored one with " + choice(latest));
        }
        return latest;
    }

    private static String choice(Snapshot state) {
        return "--at " + state.at() + " (from " + state.node() + ")";
    }

    /** The latest state of the same cluster, whatever the clocks have said. A snapshot without a version has only its time. */
    private static Snapshot latest(Snapshot lastByTime, List<Snapshot> states) {
        if (lastByTime.version().getId().isEmpty()) {
            return lastByTime;
        }
        return states.reversed().stream()
                .filter(one -> one.series().equals(lastByTime.series()))
                .max(BY_EPOCH_AND_VERSION)
                .orElseThrow();
    }

    /** Failures become {@link ControlFailure}. */
    private <T> T use(Repository repository, Use<T> use) {
        try {
            return use.with(new Restic(repository, dataDir, nodeId));
        } catch (WorkFailure | ProgramFailure e) {
            throw ControlFailure.precondition(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ControlFailure.unavailable("restic was interrupted");
        }
    }
}
