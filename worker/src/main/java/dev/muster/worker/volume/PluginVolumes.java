package dev.muster.worker.volume;

import dev.muster.worker.mount.BlockingCalls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The volumes that plugins keep, with the journal of their mounts: {@code ROOT/NAME/mounts/USER} exists from before a
 * Mount until the plugin has answered its Unmount. Plugins count these calls, so none may be lost or repeated, even when
 * the daemon restarts. Thread-safe; a caller that names a volume holds its lock.
 */
final class PluginVolumes {
    private static final Logger LOG = System.getLogger(PluginVolumes.class.getName());
    private static final String JOURNAL = "mounts";

    /** The text of an entry whose user has left. */
    private static final String RELEASED = "released";

    /** One user's mount of a volume. */
    record Use(String volume, String user) {}

    private final Path root;
    private final VolumePlugins plugins;
    private final Set<Use> journaled = ConcurrentHashMap.newKeySet();

    /** Those that this process has made. What an earlier one has made may not have survived a reboot. */
    private final Map<Use, Path> mounted = new ConcurrentHashMap<>();

    /** Those that wait for another attempt to unmount them. */
    private final Set<Use> overdue = ConcurrentHashMap.newKeySet();

    PluginVolumes(Path root, VolumePlugins plugins) throws IOException {
        this.root = root;
        this.plugins = plugins;
        try (var volumes = Files.newDirectoryStream(root)) {
            for (var volume : volumes) {
                var users = volume.resolve(JOURNAL).toFile().list();
                for (var user : users == null ? new String[0] : users) {
                    var use = new Use(VolumeFile.name(volume), user);
                    journaled.add(use);
                    if (read(entry(use)).equals(RELEASED)) {
                        overdue.add(use);
                    }
                }
            }
        }
    }

    /** Where a volume is mounted now, if it is. */
    static Optional<Path> mountpoint(Path directory) {
        var entries = directory.resolve(JOURNAL).toFile().listFiles();
        return Stream.ofNullable(entries)
                .flatMap(Stream::of)
                .map(entry -> read(entry.toPath()))
                .filter(text -> text.startsWith("/"))
                .findAny()
                .map(Path::of);
    }

    void create(Volume volume) {
        plugins.driver(volume.driver()).create(volume.name(), volume.options());
    }

    /** Mounts the volume for a user, and fills it if it is empty. */
    Volume mount(Volume volume, String user, VolumeFiller filler) {
        var use = new Use(volume.name(), user);
        var known = mounted.get(use);
        var path = known == null ? mount(volume, use) : known;
        try {
            // A file system whose server hangs must not hold a carrier of virtual threads.
            boolean empty = BlockingCalls.call(
                            "list-" + volume.name(), VolumePlugins.TIMEOUT, () -> isEmpty(volume, path), _ -> {})
                    .orElseThrow(() -> new VolumeFailure(
                            VolumeFailure.Kind.IO, "volume " + volume.name() + " does not respond at " + path));
            if (empty) {
                filler.fill(path);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new VolumeFailure(VolumeFailure.Kind.IO, "mounting volume " + volume.name() + " was interrupted", e);
        }
        return volume.at(path);
    }

    private Path mount(Volume volume, Use use) {
        unmountNow(volume, use);
        // Another node may have removed it.
        create(volume);
        var driver = plugins.driver(volume.driver());
        write(use, "");
        try {
            var path = driver.mount(use.volume(), use.user());
            write(use, path.toString());
            mounted.put(use, path);
            return path;
        } catch (VolumeFailure e) {
            if (e.kind() == VolumeFailure.Kind.INVALID) {
                forget(use);
            }
            throw e;
        }
    }

    private static boolean isEmpty(Volume volume, Path path) {
        try (var entries = Files.list(path)) {
            return entries.findAny().isEmpty();
        } catch (IOException | UncheckedIOException e) {
            throw new VolumeFailure(
                    VolumeFailure.Kind.INVALID,
                    "volume plugin " + volume.driver() + " has mounted volume " + volume.name() + " at " + path
                            + ", which this host cannot read (" + e
                            + "). A plugin in a container needs that directory as an rshared bind mount",
                    e);
        }
    }

    List<Use> of(String user) {
        return journaled.stream().filter(use -> use.user().equals(user)).toList();
    }

    /** Unmounts it. If the plugin does not answer, the use becomes overdue. */
    void release(Use use) {
        mounted.remove(use);
        if (!journaled.contains(use)) {
            return;
        }
        boolean first = !read(entry(use)).equals(RELEASED);
        try {
            if (first) {
                write(use, RELEASED);
            }
            VolumeFile.read(VolumeFile.directory(root, use.volume())).ifPresent(volume -> unmountNow(volume, use));
        } catch (VolumeFailure e) {
            overdue.add(use);
            LOG.log(first ? Level.WARNING : Level.DEBUG, "{0}; retrying until it responds", e.getMessage());
        }
    }

    /** Takes the overdue uses, for {@link #retry}. */
    List<Use> takeOverdue() {
        var taken = List.copyOf(overdue);
        taken.forEach(overdue::remove);
        return taken;
    }

    /** Releases it, unless its user has come back. */
    void retry(Use use) {
        if (!mounted.containsKey(use)) {
            release(use);
        }
    }

    private void unmountNow(Volume volume, Use use) {
        if (!journaled.contains(use)) {
            return;
        }
        var driver = plugins.driver(volume.driver());
        try {
            driver.unmount(use.volume(), use.user());
        } catch (VolumeFailure e) {
            if (e.kind() != VolumeFailure.Kind.INVALID) {
                throw e;
            }
            // Usually it has lost the mount in a restart, or never made it.
            LOG.log(Level.WARNING, "{0}", e.getMessage());
        }
        forget(use);
    }

    /** @param force whether the node may forget a volume that its plugin has not removed */
    void remove(Volume volume, boolean force) {
        var uses = journaled.stream()
                .filter(use -> use.volume().equals(volume.name()))
                .toList();
        try {
            uses.forEach(use -> unmountNow(volume, use));
            plugins.driver(volume.driver()).remove(volume.name());
        } catch (VolumeFailure e) {
            if (!force) {
                throw new VolumeFailure(
                        VolumeFailure.Kind.IO,
                        e.getMessage() + ". With --force this node forgets volume " + volume.name()
                                + ", and its data stays",
                        e);
            }
            LOG.log(Level.WARNING, "forgetting volume {0}: {1}", volume.name(), e.getMessage());
            uses.forEach(this::forget);
        }
    }

    private Path entry(Use use) {
        return VolumeFile.directory(root, use.volume()).resolve(JOURNAL).resolve(use.user());
    }

    private static String read(Path entry) {
        try {
            return Files.readString(entry);
        } catch (IOException _) {
            // The entry's existence is what counts.
            return "";
        }
    }

    private void write(Use use, String text) {
        try {
            Files.createDirectories(VolumeFile.directory(root, use.volume()).resolve(JOURNAL));
            Files.writeString(
                    entry(use),
                    text,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.TRUNCATE_EXISTING,
                    StandardOpenOption.SYNC);
            journaled.add(use);
        } catch (IOException e) {
            throw new VolumeFailure(VolumeFailure.Kind.IO, "could not write " + entry(use) + ": " + e.getMessage(), e);
        }
    }

    private void forget(Use use) {
        try {
            Files.deleteIfExists(entry(use));
            journaled.remove(use);
            mounted.remove(use);
        } catch (IOException e) {
            throw new VolumeFailure(VolumeFailure.Kind.IO, "could not remove " + entry(use) + ": " + e.getMessage(), e);
        }
    }
}
