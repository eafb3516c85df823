package dev.muster.net.link;

import dev.muster.host.AtomicFiles;
import dev.muster.host.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A directory of network namespaces, each kept alive by a bind mount on a file, with or without processes inside. The
 * directory is itself a shared mount, so removing a pin reaches every mount namespace that has copied it, and the
 * network namespace ends when its pin is removed.
 */
public final class NamespacePins {
    private static final String THIS_THREAD = "/proc/thread-self/ns/net";
    private static final Path MOUNTS = Path.of("/proc/self/mountinfo");
    /** Fields of a mountinfo line, see proc(5). */
    private static final int MOUNT_POINT = 4;

    private final Path directory;

    public NamespacePins(Path directory) {
        this.directory = directory;
    }

    /** Creates the directory and makes it a shared mount, unless that has been done. */
    public void prepare() {
        try {
            AtomicFiles.createDirectories(directory);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create " + directory, e);
        }
        if (!mounted(directory)) {
            Libc.mount(directory.toString(), directory.toString(), Libc.MS_BIND);
            Libc.mount("none", directory.toString(), Libc.MS_SHARED | Libc.MS_REC);
        }
    }

    public Path path(String name) {
        return directory.resolve(name);
    }

    /** The names of the pins that hold a namespace. */
    public SortedSet<String> names() {
        var names = new TreeSet<String>();
        for (var point : mountPoints()) {
            if (directory.equals(point.getParent())) {
                names.add(point.getFileName().toString());
            }
        }
        return names;
    }

    /**
     * Makes a namespace, runs {@code body} inside it, and pins it. If the body fails nothing remains.
     *
     * @param body runs on a thread inside the new namespace; gets the namespace by its pin
     */
    public <T> T create(String name, Function<NetworkNamespace, T> body) {
        return create(name, "", body);
    }

    /** The same for a namespace whose owner is the user namespace at this path; empty: the host's. */
    public <T> T create(String name, String owner, Function<NetworkNamespace, T> body) {
        var pin = path(name);
        return NetworkNamespace.onFreshThread(name, (Supplier<T>) () -> {
            try {
                if (owner.isEmpty()) {
                    Libc.unshare();
                } else {
                    enterNew(owner);
                }
                Files.write(pin, new byte[0]);
                Libc.mount(THIS_THREAD, pin.toString(), Libc.MS_BIND);
                try (var namespace = NetworkNamespace.open(pin)) {
                    return body.apply(namespace);
                }
            } catch (IOException e) {
                throw new UncheckedIOException("cannot create " + pin + ": " + e.getMessage(), e);
            } catch (RuntimeException e) {
                remove(name);
                throw e;
            }
        });
    }

    /** A process with several threads cannot enter a user namespace, so a small one makes the network namespace there. */
    private static void enterNew(String owner) throws IOException {
        try (var holder = Program.holdNamespaces("nsenter", "--user=" + owner, "unshare", "--net");
                var made =
                        NetworkNamespace.open(Path.of("/proc/" + holder.handle().pid() + "/ns/net"))) {
            Libc.setns(made.fd());
        }
    }

    public NetworkNamespace open(String name) {
        return NetworkNamespace.open(path(name));
    }

    /**
     * Unpins a namespace, which then ends with its last process and socket. Nothing happens if there is no such pin.
     */
    public void remove(String name) {
        var pin = path(name);
        try {
            Libc.unmount(pin.toString());
        } catch (KernelException e) {
            // Not mounted, or not there.
            if (e.errno() != Errno.EINVAL && e.errno() != Errno.ENOENT) {
                throw e;
            }
        }
        try {
            Files.deleteIfExists(pin);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete " + pin, e);
        }
    }

    /** Removes all pins and the directory. */
    public void destroy() {
        names().forEach(this::remove);
        if (mounted(directory)) {
            Libc.unmount(directory.toString());
        }
        try (var left = Files.exists(directory) ? Files.list(directory) : Stream.<Path>empty()) {
            for (var file : left.toList()) {
                Files.delete(file);
            }
            Files.deleteIfExists(directory);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete " + directory, e);
        }
    }

    private static boolean mounted(Path path) {
        return mountPoints().contains(path);
    }

    private static SortedSet<Path> mountPoints() {
        var points = new TreeSet<Path>();
        try {
            for (var line : Files.readAllLines(MOUNTS)) {
                points.add(Path.of(line.split(" ", -1)[MOUNT_POINT]
                        .replace("\\040", " ")
                        .replace("\\011", "\t")
                        .replace("\\134", "\\")));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + MOUNTS, e);
        }
        return points;
    }
}
