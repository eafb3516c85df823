package dev.muster.worker.csi;

import dev.muster.api.CsiWork;
import dev.muster.host.AtomicFiles;
import dev.muster.host.FileTrees;
import dev.muster.worker.mount.MountTable;
import dev.muster.worker.mount.Mounts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The cluster volumes that are mounted on this node: once each, at {@code ROOT/mounts/ATTACHMENT/target}. The journal
 * {@code ROOT/journal/ATTACHMENT} exists from before a mount until after its unmount, and has a file for each task that
 * uses it. Nothing below {@code mounts} is ever deleted recursively. A caller that names a volume holds its lock.
 */
final class CsiMounts {
    private static final String VOLUME = ".volume";

    private final Path root;
    private final Path journal;
    private final CsiDrivers drivers;

    CsiMounts(Path root, CsiDrivers drivers) {
        this.root = root;
        this.journal = root.resolve("journal");
        this.drivers = drivers;
    }

    static List<String> names(Path directory) {
        var names = directory.toFile().list();
        return names == null ? List.of() : List.of(names);
    }

    /** The directory in which drivers mount. Their mounts reach the host, whether or not its own mounts are shared. */
    synchronized Path shared() throws IOException {
        Files.createDirectories(root, AtomicFiles.mode("rwx--x---"));
        var shared = Files.createDirectories(root.resolve("mounts")).toRealPath();
        if (!MountTable.isMountPoint(shared)) {
            Mounts.mount(shared.toString(), shared, "none", Mounts.BIND, "");
        }
        Mounts.mount("none", shared, "none", Mounts.SHARED, "");
        return shared;
    }

    void clear() {
        Mounts.unmount(root.resolve("mounts"));
    }

    /** The volumes that may be mounted, as they were assigned, without their secrets. */
    List<CsiWork> journaled() throws IOException {
        var all = new ArrayList<CsiWork>();
        for (var id : names(journal)) {
            read(id).ifPresent(all::add);
        }
        return all;
    }

    private Optional<CsiWork> read(String attachmentId) throws IOException {
        try {
            return Optional.of(CsiWork.parseFrom(
                    Files.readAllBytes(journal.resolve(attachmentId).resolve(VOLUME))));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }

    Path mount(CsiWork work, String taskId) throws IOException {
        var name = work.getSpec().getAnnotations().getName();
        var id = work.getAttachment().getId();
        for (var other : journaled()) {
            if (other.getSpec().getAnnotations().getName().equals(name)
                    && !other.getAttachment().getId().equals(id)) {
                // It was detached by force, and another node may have written to it since.
                unmount(other.getAttachment().getId());
            }
        }
        try (var driver = drivers.connect(work.getSpec().getDriver().getName(), false)) {
            var staging = Files.createDirectories(shared().resolve(id).resolve("staging"));
            var target = staging.resolveSibling("target");
            var entry = Files.createDirectories(journal.resolve(id));
            AtomicFiles.replace(
                    entry.resolve(VOLUME),
                    work.toBuilder().clearSecrets().build().toByteArray());
            Files.writeString(entry.resolve(taskId), "");
            driver.mount(work, staging, target);
            if (!MountTable.isMountPoint(target)) {
                throw new CsiFailure("the driver of volume " + name + " has mounted nothing at " + target, false);
            }
            return target;
        }
    }

    void release(String taskId) throws IOException {
        for (var id : names(journal)) {
            Files.deleteIfExists(journal.resolve(id).resolve(taskId));
        }
    }

    List<String> users(String attachmentId) {
        return names(journal.resolve(attachmentId)).stream()
                .filter(name -> !name.startsWith("."))
                .toList();
    }

    void unmount(String attachmentId) throws IOException {
        var work = read(attachmentId);
        if (work.isEmpty()) {
            return;
        }
        var users = users(attachmentId);
        if (!users.isEmpty()) {
            throw new CsiFailure("task " + users.getFirst() + " still has it mounted", true);
        }
        var directory = shared().resolve(attachmentId);
        var staging = directory.resolve("staging");
        var target = directory.resolve("target");
        try (var driver = drivers.connect(work.get().getSpec().getDriver().getName(), false)) {
            driver.unmount(work.get().getVolume().getId(), staging, target);
        }
        if (MountTable.points().stream().anyMatch(point -> point.startsWith(directory))) {
            throw new CsiFailure("its driver has left a mount in " + directory, false);
        }
        // Files that a driver has left stay.
        Stream.of(target, staging, directory).map(Path::toFile).forEach(File::delete);
        FileTrees.delete(journal.resolve(attachmentId));
    }
}
