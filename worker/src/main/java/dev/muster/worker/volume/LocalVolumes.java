package dev.muster.worker.volume;

import dev.muster.api.volume.DataCheck;
import dev.muster.host.AtomicFiles;
import dev.muster.host.StateLock;
import dev.muster.worker.event.HostEvents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The volumes of this node: {@code ROOT/NAME/_data} and {@code ROOT/NAME/opts.json}. Thread-safe; calls for different
 * volumes do not wait for each other.
 *
 * <p>Users (tasks) are counted in memory: after a restart each registers its volumes again. A volume whose options name
 * something to mount has it mounted from its first user to its last.
 */
public final class LocalVolumes {
    static final String CONTENT = "_data";

    private final Path root;
    private final InstantSource clock;
    private final VolumeMounts mounts;
    private final VolumeInventory inventory;
    private final VolumeReporter reporter;
    private final RemovedVolumes removed;
    private final KeptVolumes kept;
    private final VolumePlugins plugins;
    private final PluginVolumes external;
    private final HostEvents events;
    private final VolumeHolds holds = new VolumeHolds();
    private final Map<String, Slot> slots = new ConcurrentHashMap<>();

    /**
     * Tracks who uses a volume; its lock guards the volume's files too, and may be held for a long time, while an image
     * is copied or a server does not answer. So users are looked up without the lock.
     */
    private static final class Slot implements AutoCloseable {
        final ReentrantLock lock = new ReentrantLock();
        final Set<String> users = ConcurrentHashMap.newKeySet();

        /** Releases the lock. */
        @Override
        public void close() {
            lock.unlock();
        }
    }

    private LocalVolumes(Path root, InstantSource clock, VolumePlugins plugins, HostEvents events, String boot)
            throws IOException {
        this.events = events;
        this.root = root;
        this.clock = clock;
        this.mounts = new VolumeMounts();
        this.plugins = plugins;
        this.external = new PluginVolumes(root, plugins);
        this.inventory = new VolumeInventory(root, boot);
        this.removed = new RemovedVolumes(root);
        this.kept = new KeptVolumes(this, clock, inventory.imageContent());
        this.reporter = new VolumeReporter(root, inventory, removed, kept, slots::containsKey, DataCheck.MAX_LISTED);
        removed.finish();
    }

    /** For a node without plugins. */
    public static LocalVolumes open(Path root, InstantSource clock, HostEvents events) {
        return open(root, clock, events, new VolumePlugins(List.of(), VolumePlugins.TIMEOUT), "");
    }

    /**
     * Makes the directory if it is missing.
     *
     * @param boot differs after each boot of the host
     */
    public static LocalVolumes open(
            Path root, InstantSource clock, HostEvents events, VolumePlugins plugins, String boot) {
        try {
            Files.createDirectories(root, AtomicFiles.mode("rwx--x---"));
            return new LocalVolumes(root.toRealPath(), clock, plugins, events, boot);
        } catch (IOException e) {
            throw VolumeFailure.io("could not create the directory for volumes " + root, e);
        }
    }

    /**
     * Creates the volume if it is missing. Labels apply only at creation. Refuses options that differ from those of an
     * existing volume.
     */
    public Volume create(VolumeRequest request) {
        try (var _ = lock(request.name())) {
            return createLocked(request);
        }
    }

    private Volume createLocked(VolumeRequest request) {
        var directory = VolumeFile.directory(root, request.name());
        var present = VolumeFile.read(directory);
        if (present.isPresent()) {
            request.requireMatch(present.get());
            return present.get();
        }
        var volume = new Volume(
                request.name(),
                request.options(),
                request.labels(),
                clock.instant(),
                request.anonymous(),
                directory.resolve(CONTENT),
                request.driver().isEmpty() ? Volume.DRIVER : request.driver());
        if (volume.ofPlugin()) {
            external.create(volume);
        }
        try {
            Files.createDirectories(directory, AtomicFiles.mode("rwx-----x"));
            VolumeContent.make(volume.mountpoint());
            SizeLimits.enforceOnNew(volume, directory);
            VolumeFile.write(directory, volume);
            events.volume("create", volume.name());
            changed(volume);
            return volume;
        } catch (IOException e) {
            throw VolumeFailure.io("could not create volume " + request.name(), e);
        }
    }

    /**
     * The volume for a user, made if it is missing, mounted if its options say so, and filled if it is empty. Release
     * it with {@link #release}.
     */
    public Volume use(String user, VolumeRequest request, VolumeFiller filler) {
        try (var slot = lock(request.name())) {
            var volume = createLocked(request);
            if (slot.users.isEmpty()) {
                // The content may have been moved or restored since its last use.
                SizeLimits.enforce(volume);
            }
            slot.users.add(user);
            if (volume.ofPlugin()) {
                var mounted = external.mount(volume, user, filler);
                events.volume("mount", volume.name());
                return mounted;
            }
            var options = MountOptions.of(volume.options());
            if (options.isPresent()) {
                mounts.mount(volume, options.get(), () -> unmountUnused(volume));
            }
            // A container that runs would keep a directory that is replaced.
            VolumeContent.fill(volume, !volume.options().isEmpty() || slot.users.size() > 1, filler);
            events.volume("mount", volume.name());
            return volume;
        }
    }

    private void unmountUnused(Volume volume) {
        try (var slot = lock(volume.name())) {
            if (slot.users.isEmpty()) {
                mounts.unmount(volume);
            }
        }
    }

    /** Registers a user of the volume that an earlier process started. */
    public void adopt(String user, String name) {
        try (var slot = lock(name)) {
            slot.users.add(user);
        }
    }

    /**
     * Releases all volumes of this user. When a volume's last user leaves, it is unmounted, and an anonymous volume is
     * removed if that is requested.
     */
    public void release(String user, boolean removeAnonymous) {
        for (var use : external.of(user)) {
            try (var _ = lock(use.volume())) {
                external.release(use);
            }
        }
        for (var entry : slots.entrySet()) {
            var slot = entry.getValue();
            if (!slot.users.contains(user)) {
                continue;
            }
            lock(slot, entry.getKey());
            try (slot) {
                if (slot.users.remove(user) && slot.users.isEmpty()) {
                    left(entry.getKey(), removeAnonymous);
                }
            }
        }
    }

    private void left(String name, boolean removeAnonymous) {
        var directory = VolumeFile.directory(root, name);
        var volume = VolumeFile.read(directory);
        if (volume.isEmpty()) {
            return;
        }
        mounts.unmount(volume.get());
        events.volume("unmount", name);
        changed(volume.get());
        if (removeAnonymous && (volume.get().anonymous() || kept.isDisposable(volume.get()))) {
            if (volume.get().ofPlugin()) {
                external.remove(volume.get(), true);
            }
            delete(volume.get());

            slots.remove(name);
        }
    }

    /**
     * Removes a volume and its content.
     *
     * @param force whether to ignore a missing volume, and the failure of a plugin
     */
    public void remove(String name, boolean force) {
        // Check first, so that arbitrary names do not get slots.
        if (inspect(name).isEmpty()) {
            missing(name, force);
            return;
        }
        try (var _ = holds.removal(name);
                var slot = lock(name)) {
            var volume = inspect(name);
            if (volume.isEmpty()) {
                missing(name, force);
                return;
            }
            if (!slot.users.isEmpty()) {
                throw VolumeFailure.inUse(name, slot.users);
            }
            mounts.unmount(volume.get());
            if (volume.get().ofPlugin()) {
                external.remove(volume.get(), force);
            }
            delete(volume.get());
            slots.remove(name);
        }
    }

    /** Removes a volume although ended tasks may still name it. The caller has made sure that no container uses it. */
    public void discard(String name) {
        try (var _ = lock(name)) {
            inspect(name).ifPresent(volume -> {
                mounts.unmount(volume);
                delete(volume);
            });
        }
    }

    private static void missing(String name, boolean allowed) {
        if (!allowed) {
            throw new VolumeFailure(VolumeFailure.Kind.NOT_FOUND, "get " + name + ": no such volume");
        }
    }

    private void delete(Volume volume) {
        try {
            removed.delete(VolumeFile.directory(root, volume.name()), !volume.anonymous() && volume.onThisDisk());
            events.volume("destroy", volume.name());
        } catch (IOException e) {
            throw VolumeFailure.io("could not remove volume " + volume.name(), e);
        } finally {
            changed(volume);
        }
    }

    /** The next task may be placed at once, and its place depends on the volume's content. */
    private void changed(Volume volume) {
        if (!volume.anonymous()) {
            inventory.imageContent().doubt(VolumeFile.directory(root, volume.name()));
            reporter.wake();
        }
    }

    public Optional<Volume> inspect(String name) {
        return name.isEmpty() || name.startsWith(".")
                ? Optional.empty()
                : VolumeFile.read(VolumeFile.directory(root, name));
    }

    /** All volumes, by name. */
    public List<Volume> list() {
        try (var entries = Files.list(root)) {
            var volumes = new ArrayList<Volume>();
            for (var entry : entries.sorted().toList()) {
                VolumeFile.read(entry).ifPresent(volumes::add);
            }
            return volumes;
        } catch (IOException e) {
            throw VolumeFailure.io("could not list volumes in " + root, e);
        }
    }

    public VolumeInventory inventory() {
        return inventory;
    }

    public KeptVolumes kept() {
        return kept;
    }

    public VolumeReporter reporter() {
        return reporter;
    }

    public VolumePlugins plugins() {
        return plugins;
    }

    /** Looks which plugins run, and repeats the unmounts that they have not answered. Waits for no plugin. */
    void tendPlugins() {
        plugins.probe();
        for (var use : external.takeOverdue()) {
            Thread.ofVirtual().name("unmount-" + use.volume()).start(() -> {
                try (var _ = lock(use.volume())) {
                    external.retry(use);
                }
            });
        }
    }

    public VolumeHolds holds() {
        return holds;
    }

    /** Keeps all other calls from the volume's directory, so that the caller's thread can rename it. */
    public StateLock.Held exclusive(String name) {
        return lock(name)::close;
    }

    /** The volumes that have, or have had, a user since the daemon started. Reads no disk. */
    public Set<String> used() {
        return Set.copyOf(slots.keySet());
    }

    /** Where a volume has its files. */
    public Path content(String name) {
        return VolumeFile.directory(root, name).resolve(CONTENT);
    }

    /** Users of a volume. */
    public Set<String> users(String name) {
        var slot = slots.get(name);
        return slot == null ? Set.of() : Set.copyOf(slot.users);
    }

    private Slot lock(String name) {
        while (true) {
            var slot = slots.computeIfAbsent(name, any -> new Slot());
            lock(slot, name);
            if (slots.get(name) == slot) {
                return slot;
            }
            // The volume was removed while this thread waited.
            slot.lock.unlock();
        }
    }

    /** Stops waiting if the caller is interrupted: the thread that has the lock may wait for an unreachable server. */
    private static void lock(Slot slot, String name) {
        if (slot.lock.tryLock()) {
            return;
        }
        try {
            slot.lock.lockInterruptibly();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new VolumeFailure(VolumeFailure.Kind.IO, "waiting for volume " + name + " was interrupted", e);
        }
    }

    /** The directory of all volumes, in the data directory of the node. */
    public Path root() {
        return root;
    }
}
