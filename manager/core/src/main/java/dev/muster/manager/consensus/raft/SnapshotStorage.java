package dev.muster.manager.consensus.raft;

import dev.muster.host.AtomicFiles;
import dev.muster.manager.state.ClusterState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.jspecify.annotations.Nullable;

/**
 * The snapshots of this manager: files {@code snapshot.TERM_INDEX} in the directory that Ratis gives, where snapshots
 * from a leader arrive too. A file has its name only when all of it is on the disk. Any thread.
 */
final class SnapshotStorage implements StateMachineStorage {
    private static final Pattern NAME = Pattern.compile("snapshot\\.(\\d+)_(\\d+)");
    private static final String UNFINISHED = ".unfinished";

    private final Optional<Path> seed;
    private @Nullable Path directory;

    /** Cached, because Ratis asks for it with every entry that it sends. */
    private volatile @Nullable SnapshotInfo newest;

    /**
     * @param seed the initial state for a group that has neither log nor snapshot yet
     */
    SnapshotStorage(Optional<Path> seed) {
        this.seed = seed;
    }

    @Override
    public synchronized void init(RaftStorage storage) throws IOException {
        directory = storage.getStorageDir().getStateMachineDir().toPath();
        AtomicFiles.createDirectories(directory);
        try (var files = Files.newDirectoryStream(directory, "*" + UNFINISHED)) {
            for (var file : files) {
                Files.delete(file);
            }
        }
        if (seed.isPresent() && newestIn(directory).isEmpty()) {
            Seed.copyTo(seed.get(), directory.resolve(name(Seed.position(seed.get()))));
        }
        find();
    }

    private static String name(TermIndex at) {
        return "snapshot." + at.getTerm() + "_" + at.getIndex();
    }

    @Override
    public void format() {
        // Nothing to prepare: the directory is empty.
    }

    /** The newest snapshot, as it was found or written last; null if there is none, as Ratis expects. */
    @Override
    public @Nullable SnapshotInfo getLatestSnapshot() {
        return newest;
    }

    /** Looks for the newest snapshot, as there may be one that a leader has sent, and returns its file. */
    Optional<Path> find() {
        var found = newestIn(directory());
        newest = found.map(SnapshotStorage::toInfo).orElse(null);
        return found;
    }

    static Optional<Path> newestIn(Path directory) {
        return list(directory).reversed().stream().findFirst();
    }

    /** The index of the oldest snapshot; -1 if there is none. */
    static long oldestIn(Path directory) {
        var found = Files.isDirectory(directory) ? list(directory) : List.<Path>of();
        return found.isEmpty() ? -1 : position(found.getFirst()).getIndex();
    }

    /**
     * Writes a snapshot; when this returns it is the newest, on the disk, and the older ones are gone, except for as
     * many as the cluster wants kept.
     */
    Path write(ClusterState state, TermIndex at, Sealer sealer, BooleanSupplier cancelled) throws IOException {
        var file = directory().resolve(name(at));
        var unfinished = file.resolveSibling(file.getFileName() + UNFINISHED);
        try {
            SnapshotFile.write(unfinished, state, at.getTerm(), at.getIndex(), sealer, cancelled);
            AtomicFiles.move(unfinished, file);
            newest = toInfo(file);
        } catch (IOException e) {
            Files.deleteIfExists(unfinished);
            throw e;
        }
        removeOlder(state.cluster()
                .map(cluster -> cluster.getSpec().getKeepOldSnapshots())
                .orElse(0L));
        return file;
    }

    /**
     * Only the newest snapshot is needed, because the log before it is purged. Ratis' own digest files are deleted too.
     */
    private void removeOlder(long kept) throws IOException {
        var found = list(directory());
        for (var old : found.subList(0, (int) Math.max(0, found.size() - 1 - kept))) {
            Files.deleteIfExists(old);
            Files.deleteIfExists(old.resolveSibling(old.getFileName() + ".md5"));
        }
    }

    @Override
    public void cleanupOldSnapshots(SnapshotRetentionPolicy policy) {
        // Old snapshots are removed when a new one is written.
    }

    private synchronized Path directory() {
        if (directory == null) {
            throw new IllegalStateException("used before Ratis said where");
        }
        return directory;
    }

    /** Oldest first. */
    private static List<Path> list(Path directory) {
        var found = new ArrayList<Path>();
        try (var files = Files.newDirectoryStream(
                directory, file -> NAME.matcher(name(file)).matches())) {
            files.forEach(found::add);
        } catch (IOException e) {
            throw new RaftException("cannot list the snapshots in " + directory + ": " + e.getMessage(), e);
        }
        found.sort(Comparator.comparingLong(file -> position(file).getIndex()));
        return found;
    }

    static TermIndex position(Path file) {
        var match = NAME.matcher(name(file));
        if (!match.matches()) {
            throw new IllegalArgumentException("not the name of a snapshot: " + file);
        }
        return TermIndex.valueOf(Long.parseLong(match.group(1)), Long.parseLong(match.group(2)));
    }

    private static SnapshotInfo toInfo(Path file) {
        // Without a digest: Ratis computes it as it sends the file, and the file has its own inside.
        return new SingleFileSnapshotInfo(new FileInfo(file, null), position(file));
    }

    private static String name(Path file) {
        return file.getFileName().toString();
    }
}
