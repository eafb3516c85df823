package dev.muster.node.backup;

import dev.muster.api.Repository;
import dev.muster.api.TargetSource;
import dev.muster.api.Timestamps;
import dev.muster.manager.control.backup.Repositories;
import dev.muster.manager.control.backup.TargetAddress;
import dev.muster.manager.control.backup.TargetCredentials;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.worker.backup.Restic;
import dev.muster.worker.storage.WorkFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Lets the manager reach a backup target with the worker's restic. */
public record ResticRepositories(Path dataDir) implements Repositories {
    private static final System.Logger LOG = System.getLogger(ResticRepositories.class.getName());
    private static final Map<String, Integer> KEEP = Map.of("last", 8, "daily", 7, "weekly", 4, "monthly", 6);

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

    /** Adds a file to the repository of the state, and applies the retention to the snapshots of its cluster. */
    void send(Repository state, Path file, String clusterId, String manager, Instant at) {
        var as = new Restic.Snapshot("", at, clusterId, manager);
        use(state, restic -> {
            restic.open();
            restic.backup(file.resolveSibling("."), List.of(file.getFileName().toString()), as);
            try {
                restic.forget(List.of(clusterId), KEEP);
                restic.prune();
            } catch (WorkFailure e) {
                // The state has arrived. Trying again would add a snapshot each time to a target that only appends.
                LOG.log(System.Logger.Level.WARNING, "old states stay at the backup target: {0}", e.getMessage());
            }
            return as;
        });
    }

    /** Fetches a backup of the state into an empty directory, and returns its file. Writes nothing to the target. */
    public Path fetch(TargetSource from, Path directory) throws IOException {
        var state = new TargetAddress(from.getAddress())
                .state(from.getPassword(), TargetCredentials.parse(from.getCredentials()));
        use(state, restic -> {
            restic.open();
            var notAfter = from.hasNotAfter() ? Timestamps.instant(from.getNotAfter()) : Instant.MAX;
            restic.restore(Restic.newest(restic.snapshots(), notAfter, "the cluster's state"), directory, false);
            return directory;
        });
        try (var files = Files.list(directory)) {
            return files.findFirst()
                    .orElseThrow(() -> ControlFailure.invalid("the snapshot in " + state.getAddress() + " is empty"));
        }
    }

    /** Failures become {@link ControlFailure}. */
    private <T> T use(Repository repository, Use<T> use) {
        try {
            return use.with(new Restic(repository, dataDir));
        } catch (WorkFailure e) {
            throw ControlFailure.precondition(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ControlFailure.unavailable("restic was interrupted");
        }
    }
}
