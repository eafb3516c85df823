package dev.muster.worker.task;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.muster.api.ContainerSpec;
import dev.muster.host.AtomicFiles;
import dev.muster.host.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * One directory on disk per task, plus the task's {@link TaskTmpfs}. The directory holds {@code configs/N}, the
 * {@code spec} with which the container was created, and the time when it was {@code started}. They hold no secrets.
 * Any thread, but one at a time per task.
 */
public final class TaskDirectories {
    private static final System.Logger LOG = System.getLogger(TaskDirectories.class.getName());
    private static final String SPEC = "spec";
    private static final String EXPOSED = "exposed";
    private static final String STARTED = "started";

    private final Path disk;
    private final TaskTmpfs memory;

    private TaskDirectories(Path disk, Path memory) {
        this.disk = disk;
        this.memory = new TaskTmpfs(memory);
    }

    /**
     * Makes the parent directories if they are missing, accessible only to root.
     *
     * @param disk survives a reboot
     * @param memory on a file system that a reboot empties (below {@code /run})
     */
    public static TaskDirectories open(Path disk, Path memory) {
        return new TaskDirectories(parent(disk), parent(memory));
    }

    private static Path parent(Path root) {
        try {
            return Files.createDirectories(root, AtomicFiles.mode("rwx------")).toRealPath();
        } catch (IOException e) {
            throw TaskFailure.fatal("could not create the tasks' directory " + root + ": " + e.getMessage());
        }
    }

    private Path directory(String taskId) {
        return directory(disk, taskId);
    }

    static Path directory(Path root, String taskId) {
        if (taskId.isEmpty() || taskId.startsWith(".") || taskId.indexOf('/') >= 0) {
            throw new IllegalArgumentException("not a task id: '" + taskId + "'");
        }
        return root.resolve(taskId);
    }

    TaskTmpfs memory() {
        return memory;
    }

    /** The host's path of one of a container's network files below /etc; empty if it has none now. */
    public Optional<Path> networkFile(String taskId, String name) {
        return memory.networkFile(taskId, name);
    }

    Path configs(String taskId) {
        return directory(taskId).resolve("configs");
    }

    /** Keeps the spec with which the container is made: expanded, and with what comes from the image filled in. */
    void keepSpec(String taskId, ContainerSpec spec) {
        var file = directory(taskId).resolve(SPEC);
        try {
            Files.createDirectories(file.getParent());
            AtomicFiles.replaceWithoutSync(file, spec.toByteArray());
        } catch (IOException e) {
            throw TaskFailure.temporary("could not write " + file + ": " + e.getMessage());
        }
    }

    /** Empty if none was kept, or it cannot be read. */
    public Optional<ContainerSpec> spec(String taskId) {
        try {
            return Optional.of(
                    ContainerSpec.parseFrom(Files.readAllBytes(directory(taskId).resolve(SPEC))));
        } catch (NoSuchFileException | InvalidProtocolBufferException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw TaskFailure.temporary("could not read the spec of task " + taskId + ": " + e.getMessage());
        }
    }

    /** The ports that the container's image names. */
    void keepExposedPorts(String taskId, Set<String> ports) {
        try {
            if (!ports.isEmpty()) {
                Files.write(directory(taskId).resolve(EXPOSED), ports);
            }
        } catch (IOException e) {
            throw TaskFailure.temporary("could not write the ports of task " + taskId + ": " + e.getMessage());
        }
    }

    /** Empty if there are none, or they are not known. */
    List<String> exposedPorts(String taskId) {
        try {
            return Files.readAllLines(directory(taskId).resolve(EXPOSED));
        } catch (IOException _) {
            return List.of();
        }
    }

    /** When the container was created; empty if that is not known. */
    public Optional<Instant> madeAt(String taskId) {
        try {
            return Optional.of(
                    Files.getLastModifiedTime(directory(taskId).resolve(SPEC)).toInstant());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Records the start time. It is only shown to users, and nothing depends on it. */
    void noteStart(String taskId, Instant now) {
        try {
            Files.writeString(directory(taskId).resolve(STARTED), now.toString());
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "start time of task {0} not saved: {1}", taskId, e.getMessage());
        }
    }

    /** When the container was started; empty if it was not, or that is not known. */
    public Optional<Instant> startedAt(String taskId) {
        try {
            return Optional.of(Instant.parse(Files.readString(directory(taskId).resolve(STARTED))));
        } catch (IOException | DateTimeParseException e) {
            return Optional.empty();
        }
    }

    void delete(String taskId) {
        memory.free(taskId);
        try {
            FileTrees.delete(directory(taskId));
        } catch (IOException e) {
            throw TaskFailure.temporary("could not remove " + directory(taskId) + ": " + e.getMessage());
        }
    }

    /** The tasks that have files on disk or in memory. */
    Set<String> tasks() {
        try (var entries = Files.list(disk)) {
            var tasks = new TreeSet<>(memory.tasks());
            entries.forEach(entry -> tasks.add(entry.getFileName().toString()));
            return tasks;
        } catch (IOException e) {
            throw TaskFailure.temporary("could not list " + disk + ": " + e.getMessage());
        }
    }
}
