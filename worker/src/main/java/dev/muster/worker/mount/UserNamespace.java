package dev.muster.worker.mount;

import dev.muster.host.AtomicFiles;
import dev.muster.host.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;

/**
 * The user namespace that all containers of a node with {@code userns-remap} share. It is pinned in a directory, and
 * outlives the daemon. Any thread.
 */
public record UserNamespace(Path directory, IdRange ids) {

    /** Makes the namespace, unless an earlier process has. */
    public static UserNamespace open(Path directory, IdRange ids) {
        var users = new UserNamespace(directory, ids);
        try {
            AtomicFiles.createDirectories(directory);
            // The OCI runtime finds a container's files in the run directory as the container's root.
            var runDirectory = Objects.requireNonNull(directory.getParent());
            var permissions = Files.getPosixFilePermissions(runDirectory);
            permissions.addAll(PosixFilePermissions.fromString("-----x--x"));
            Files.setPosixFilePermissions(runDirectory, permissions);
            clear(directory, false);
            users.pin(users.path(), "");
            // The host's root writes into a container's layer, for overlayfs, and must be somebody there.
            users.pin(users.forMounts(), ids.size() + " 0 1\n");
            return users;
        } catch (IOException e) {
            throw new UncheckedIOException("userns-remap: could not create a user namespace: " + e.getMessage(), e);
        }
    }

    public Path path() {
        return directory.resolve("users-" + ids.firstUid() + "-" + ids.firstGid() + "-" + ids.size());
    }

    private Path forMounts() {
        return Path.of(path() + "-mounts");
    }

    /** A process with several threads cannot make a user namespace, so a small one does. */
    private void pin(Path pin, String moreIds) throws IOException {
        if (MountTable.points().contains(pin)) {
            return;
        }
        try (var holder = Program.holdNamespaces("unshare", "--user")) {
            var process = Path.of("/proc/" + holder.handle().pid());
            Files.writeString(process.resolve("uid_map"), "0 " + ids.firstUid() + " " + ids.size() + "\n" + moreIds);
            Files.writeString(process.resolve("gid_map"), "0 " + ids.firstGid() + " " + ids.size() + "\n" + moreIds);
            Files.write(pin, new byte[0]);
            Mounts.mount(process.resolve("ns/user").toString(), pin, "none", Mounts.BIND, "");
        }
    }

    /** Where {@link #mount} can put a mount. */
    public Path place(String name) {
        return directory.resolve(name);
    }

    /** Mounts a file or a directory so that each of its owners on disk is that user of the containers. */
    public void mount(Path source, Path place) {
        release(place);
        try {
            var _ = Files.isDirectory(source) ? Files.createDirectory(place) : Files.createFile(place);
        } catch (IOException e) {
            throw new UncheckedIOException("could not create " + place, e);
        }
        Rebind.withMappedIds(source, place, forMounts());
    }

    public static void release(Path place) {
        try {
            Mounts.unmount(place);
            Files.deleteIfExists(place);
        } catch (IOException e) {
            throw new UncheckedIOException("could not remove " + place, e);
        }
    }

    /** Removes the mounts that an interrupted process has left in the directory, and the pins too if asked. */
    public static void clear(Path directory, boolean pins) {
        MountTable.points().stream()
                .filter(point -> directory.equals(point.getParent())
                        && (pins || !point.getFileName().toString().startsWith("users-")))
                .forEach(UserNamespace::release);
    }
}
