package dev.muster.worker.task;

import dev.muster.api.container.ContainerIds;
import dev.muster.worker.mount.HeldPath;
import dev.muster.worker.mount.Mounts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Holds containers' files that are useless after a reboot, below one directory. Each task has a small tmpfs with its
 * network files, and mount points for subpaths of volumes. Like the container, these outlive this process. Any thread,
 * but one at a time per task.
 */
final class TaskTmpfs {
    private static final String NETWORK = "network";
    private static final String HELD = "held-";

    /** Space for the data that a container adds to its files. */
    private static final long ROOM_BYTES = 1 << 20;

    private static final long FLAGS = Mounts.NO_SUID | Mounts.NO_DEV | Mounts.NO_EXEC;

    private final Path root;
    private final AtomicLong holds = new AtomicLong();

    /** @param root a directory accessible only to root, on a file system that a reboot empties */
    TaskTmpfs(Path root) {
        this.root = root;
    }

    /**
     * Writes text files that every user in the container may read, and may write if the container allows it. Writing to
     * them cannot fill the host's file system. Replaces the files of an earlier attempt.
     *
     * @param files lines by name
     * @return the paths by name
     */
    Map<String, Path> writeNetworkFiles(String taskId, Map<String, List<String>> files) {
        var place = directory(taskId).resolve(NETWORK);
        var paths = new TreeMap<String, Path>();
        try {
            remove(place);
            Files.createDirectories(place);
            long size = ROOM_BYTES;
            for (var lines : files.values()) {
                size += String.join("\n", lines).getBytes(StandardCharsets.UTF_8).length;
            }
            Mounts.mount("muster-task", place, "tmpfs", FLAGS, "mode=0755,nr_inodes=16,size=" + size);
            var inside = Files.createDirectories(networkFiles(taskId));
            for (var file : files.entrySet()) {
                var path = inside.resolve(file.getKey());
                Files.write(path, file.getValue(), StandardCharsets.UTF_8);
                Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-r--r--"));
                paths.put(file.getKey(), path);
            }
            return paths;
        } catch (IOException e) {
            throw TaskFailure.temporary("could not write into " + place + ": " + e.getMessage());
        }
    }

    Optional<Path> networkFile(String taskId, String name) {
        return Optional.of(networkFiles(taskId).resolve(name)).filter(Files::exists);
    }

    /** Programs find the id of their container as {@code containers/ID/} in /proc/self/mountinfo, as in Docker. */
    private Path networkFiles(String taskId) {
        return directory(taskId).resolve(NETWORK, "containers", ContainerIds.of(taskId));
    }

    /** Mounts shared memory that other containers can have too. */
    Path makeSharedMemory(String taskId, long bytes) {
        var place = sharedMemory(taskId);
        try {
            remove(place);
            Files.createDirectories(place);
        } catch (IOException e) {
            throw TaskFailure.temporary("could not create " + place + ": " + e.getMessage());
        }
        Mounts.mount("shm", place, "tmpfs", FLAGS, "mode=1777,size=" + bytes);
        return place;
    }

    Path sharedMemory(String taskId) {
        return directory(taskId).resolve("shm");
    }

    /** Binds a file or directory to a path that we control, which stays valid even if the original path changes. */
    Path hold(String taskId, HeldPath found) {
        // Never reuse a name: an abandoned attempt may still be running.
        var place = directory(taskId).resolve(HELD + holds.incrementAndGet());
        try {
            if (Files.isDirectory(found.path())) {
                Files.createDirectories(place);
            } else {
                Files.createDirectories(place.getParent());
                Files.createFile(place);
            }
            // Not recursive: unmounting this would also unmount the mounts below the source.
            Mounts.mount(found.path().toString(), place, "none", Mounts.BIND, "");
            return place;
        } catch (IOException e) {
            throw TaskFailure.temporary("could not create " + place + ": " + e.getMessage());
        }
    }

    /** Releases one held path. */
    void release(Path held) {
        try {
            remove(held);
            Files.deleteIfExists(Objects.requireNonNull(held.getParent()));
        } catch (DirectoryNotEmptyException _) {
            // The task has other files there.
        } catch (IOException e) {
            throw TaskFailure.temporary("could not remove " + held + ": " + e.getMessage());
        }
    }

    /** Releases the paths that earlier attempts to prepare the task held. */
    void releaseAll(String taskId) {
        var own = directory(taskId);
        try (var places = Files.newDirectoryStream(own, HELD + "*")) {
            for (var place : places) {
                remove(place);
            }
        } catch (NoSuchFileException _) {
            // Nothing was held.
        } catch (IOException e) {
            throw TaskFailure.temporary("could not empty " + own + ": " + e.getMessage());
        }
    }

    /** Call this once the container is gone. */
    void free(String taskId) {
        var own = directory(taskId);
        if (!Files.exists(own)) {
            return;
        }
        try (var places = Files.list(own)) {
            for (var place : places.toList()) {
                remove(place);
            }
            Files.delete(own);
        } catch (IOException e) {
            throw TaskFailure.temporary("could not remove " + own + ": " + e.getMessage());
        }
    }

    /** Removes a mount point but never its content, which might belong to a volume. */
    private static void remove(Path place) throws IOException {
        // There may be several mounts if an earlier process ended between two attempts. Unmount before accessing the
        // path, because an unreachable file server would never answer.
        Mounts.unmountAll(place);
        Files.deleteIfExists(place);
    }

    /** The tasks that have an entry in the directory. */
    Set<String> tasks() {
        try (var entries = Files.list(root)) {
            return new TreeSet<>(
                    entries.map(entry -> entry.getFileName().toString()).toList());
        } catch (IOException e) {
            throw TaskFailure.temporary("could not list " + root + ": " + e.getMessage());
        }
    }

    private Path directory(String taskId) {
        return TaskDirectories.directory(root, taskId);
    }
}
