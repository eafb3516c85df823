package dev.muster.worker.runtime.containerd;

import dev.muster.worker.kernel.KernelFiles;
import dev.muster.worker.runtime.ContainerPlan;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Makes memory reservations effective in cgroup v2. There the kernel protects a container's memory only as far as the
 * parent cgroup is protected (memory.low in the kernel's cgroup-v2.rst). So the parent gets the sum of its containers'
 * reservations. Thread safe.
 */
final class MemoryProtection {
    private static final System.Logger LOG = System.getLogger(MemoryProtection.class.getName());
    private static final String FILE = "memory.low";

    private final Path containers;

    /** @param containers the directory of the cgroup whose children are the containers' */
    MemoryProtection(Path containers) {
        this.containers = containers;
    }

    /** Call this when a container with a reservation was added. */
    synchronized void containerAdded() {
        if (!Files.exists(containers.resolve(FILE))) {
            return;
        }
        try {
            protect(containers);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "memory reservations have no effect: " + e.getMessage());
        }
    }

    private static void protect(Path parent) throws IOException {
        try (DirectoryStream<Path> children = Files.newDirectoryStream(parent, Files::isDirectory)) {
            long sum = 0;
            for (Path child : children) {
                if (child.getFileName().toString().startsWith(ContainerPlan.GUARDED)
                        && Files.exists(child.resolve(FILE))) {
                    protect(child);
                }
                sum += protectedBytes(child);
            }
            Files.writeString(parent.resolve(FILE), Long.toString(sum));
        }
    }

    /** Call this when a container is gone, whether it had a reservation or not. */
    synchronized void containerRemoved() {
        if (protectedBytes(containers) > 0) {
            containerAdded();
        }
    }

    /** Zero for a cgroup that is being removed. */
    private static long protectedBytes(Path cgroup) {
        return KernelFiles.number(cgroup.resolve(FILE));
    }
}
