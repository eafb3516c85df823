package dev.muster.worker.runtime.containerd;

import dev.muster.api.container.ContainerIds;
import dev.muster.worker.kernel.KernelFiles;
import dev.muster.worker.runtime.ContainerPlan;
import dev.muster.worker.runtime.RuntimeFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;

/**
 * The parent cgroup of a guarded container, which its guard freezes. The OCI runtime only knows the cgroup below it, so
 * no pause or resume changes it. Nothing here calls containerd: a command that is frozen while it starts blocks the
 * container's shim. Any thread.
 *
 * @param containers the directory of the containers' cgroups, in the hierarchy that has the freezer
 * @param unified whether that is of version 2
 */
public record GuardedCgroup(Path containers, boolean unified, String containerId) {
    public static GuardedCgroup of(String containersCgroup, String containerId) {
        boolean unified = CgroupFiles.unified();
        return new GuardedCgroup(
                CgroupFiles.directory(unified ? "" : "freezer", containersCgroup), unified, containerId);
    }

    private Path directory() {
        return containers.resolve(ContainerPlan.GUARDED + containerId);
    }

    public boolean exists() {
        return Files.isDirectory(directory());
    }

    /** Whether the container was created without this parent. */
    public boolean isBypassed() {
        return Files.isDirectory(containers.resolve(containerId));
    }

    public Path freezer() {
        return directory().resolve(unified ? "cgroup.freeze" : "freezer.state");
    }

    /** Creates it in the freezer's hierarchy. The OCI runtime does so in the others. */
    public void create() throws IOException {
        Files.createDirectories(directory());
        if (!Files.exists(freezer())) {
            throw new IOException("the kernel has no cgroup freezer");
        }
    }

    /** True from the order to freeze on, although processes may take a moment. */
    public boolean isFrozen() {
        return KernelFiles.number(unified ? freezer() : directory().resolve("freezer.self_freezing")) == 1;
    }

    public void setFrozen(boolean frozen) throws IOException {
        var words = unified ? List.of("0", "1") : List.of("THAWED", "FROZEN");
        Files.writeString(freezer(), words.get(frozen ? 1 : 0), StandardOpenOption.WRITE);
    }

    void requireThawed() {
        if (isFrozen()) {
            throw RuntimeFailure.invalid("container " + ContainerIds.shortId(containerId)
                    + " is frozen, because this node cannot reach the others and its service may fail over."
                    + " It continues when they answer: see 'muster status'");
        }
    }

    public boolean hasProcesses() {
        return !CgroupFiles.processes(directory()).isEmpty();
    }

    /**
     * Kills all processes, and never thaws the cgroup. In version 1 a frozen process does not die, so each is moved out
     * of the freezer once it has its signal. False if there was none.
     */
    public boolean kill() {
        var processes = CgroupFiles.processes(directory());
        processes.forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly));
        if (!unified) {
            processes.forEach(this::moveOut);
        }
        return !processes.isEmpty();
    }

    private void moveOut(int pid) {
        try {
            Files.writeString(containers.resolve("cgroup.procs"), Integer.toString(pid), StandardOpenOption.WRITE);
        } catch (IOException _) {
            // It has ended.
        }
    }

    /** Removes it from all hierarchies, with the cgroups below it. Fails while it has processes. */
    public void remove(String containersCgroup) throws IOException {
        for (var top :
                CgroupFiles.directories(containersCgroup + "/" + directory().getFileName())) {
            if (Files.exists(top)) {
                try (var all = Files.walk(top)) {
                    for (var each : all.filter(Files::isDirectory)
                            .sorted(Comparator.reverseOrder())
                            .toList()) {
                        Files.deleteIfExists(each);
                    }
                } catch (UncheckedIOException e) {
                    throw e.getCause();
                }
            }
        }
    }
}
