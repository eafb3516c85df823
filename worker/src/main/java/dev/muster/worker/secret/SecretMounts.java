package dev.muster.worker.secret;

import dev.muster.host.AtomicFiles;
import dev.muster.worker.mount.Mounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The tasks' secrets in memory: one small tmpfs per task, below one directory. Like the container, a tmpfs outlives
 * this process. It is never swapped, if the kernel supports that. Thread-safe for different tasks.
 */
public final class SecretMounts {
    /** The source of these file systems in the table of mounts. */
    public static final String SOURCE = "muster-secrets";

    private static final int PAGE_BYTES = Mounts.pageBytes();

    /** For directories and the kernel's own accounting. */
    private static final int SPARE_PAGES = 16;

    private static final int SPARE_INODES = 8;

    private final Path directory;

    private SecretMounts(Path directory) {
        this.directory = directory;
    }

    /** Creates the directory if it is missing, accessible only to root. */
    public static SecretMounts open(Path directory) {
        try {
            AtomicFiles.createDirectories(directory);
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
            return new SecretMounts(directory.toRealPath());
        } catch (IOException e) {
            throw new SecretFailure(
                    "could not create the directory for secrets " + directory + ": " + e.getMessage(), e);
        }
    }

    /**
     * Puts the files into a new tmpfs for the task and returns their paths in the given order. Replaces anything left
     * by an earlier attempt for the same task.
     */
    public List<Path> mount(String taskId, List<InjectedFile> files) {
        unmount(taskId);
        var root = root(taskId);
        try {
            Files.createDirectory(root, AtomicFiles.mode("rwx------"));
            mountTmpfs(root, files);
            if (!Mounts.onTmpfs(root)) {
                throw new SecretFailure(root + " is not in memory: secrets will not be written there");
            }
            var paths = new ArrayList<Path>();
            for (var file : files) {
                var path = root.resolve(String.valueOf(paths.size()));
                file.writeTo(path);
                paths.add(path);
            }
            return paths;
        } catch (IOException e) {
            throw new SecretFailure("could not put secrets into " + root + ": " + e.getMessage(), e);
        }
    }

    private static void mountTmpfs(Path root, List<InjectedFile> files) {
        long pages = SPARE_PAGES;
        for (var file : files) {
            pages += (file.content().size() + PAGE_BYTES - 1) / PAGE_BYTES;
        }
        Mounts.mountSecretTmpfs(
                SOURCE, root, "size=" + pages * PAGE_BYTES + ",nr_inodes=" + (files.size() + SPARE_INODES));
    }

    /** Removes the task's secrets; nothing happens if it has none. */
    public void unmount(String taskId) {
        var root = root(taskId);
        if (!Files.exists(root)) {
            return;
        }
        // There may be several mounts if an earlier process ended between two attempts.
        Mounts.unmountAll(root);
        try {
            Files.deleteIfExists(root);
        } catch (IOException e) {
            throw new SecretFailure("could not remove " + root + ": " + e.getMessage(), e);
        }
    }

    /** The tasks that have an entry in the directory. */
    public Set<String> tasks() {
        try (var entries = Files.list(directory)) {
            return new TreeSet<>(
                    entries.map(entry -> entry.getFileName().toString()).toList());
        } catch (IOException e) {
            throw new SecretFailure("could not list " + directory + ": " + e.getMessage(), e);
        }
    }

    private Path root(String taskId) {
        if (taskId.isEmpty() || taskId.indexOf('/') >= 0 || taskId.startsWith(".")) {
            throw new IllegalArgumentException("not a task id: '" + taskId + "'");
        }
        return directory.resolve(taskId);
    }
}
