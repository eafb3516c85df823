package dev.muster.worker.storage;

import dev.muster.host.AtomicFiles;
import dev.muster.host.StateLock;
import dev.muster.worker.container.Containers;
import dev.muster.worker.task.NodeServices;
import dev.muster.worker.volume.VolumeFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** Copies volumes between this node and another engine on its host, whose volumes have the same layout. Thread-safe. */
public final class LocalCopies {
    private final NodeServices node;
    private final VolumeUsers users;
    private final Path runDirectory;

    /** By the directory of all volumes. A reader remembers what has changed since its last pass. */
    private final Map<Path, VolumeReader> readers = new ConcurrentHashMap<>();

    public LocalCopies(Containers containers, Path runDirectory) {
        this.node = containers.node();
        this.users = new VolumeUsers(containers);
        this.runDirectory = runDirectory;
    }

    /**
     * Brings {@code _data} in the copy up to date with that in the volume's directory, and syncs it.
     *
     * @param last nothing writes to the volume, and the result is exact
     */
    public void copy(Path volume, Path copy, boolean last) throws IOException, InterruptedException {
        var name = volume.getFileName().toString();
        var root = Objects.requireNonNull(volume.getParent());
        var hostname = node.facts().hostname();
        var own = AtomicFiles.createDirectories(runDirectory);
        var reader = readers.computeIfAbsent(
                root, _ -> new VolumeReader(node, new StorageLayout(root), new Disk(root, hostname), own));
        // Only a pass ahead checks the free space before it begins.
        boolean ahead = !last || !Files.exists(copy);
        var disk = new Disk(StorageLayout.create(copy), hostname);
        var copier = new Copier(disk, node.nanoClock());
        CopySource source = request -> reader.open(request, false);
        disk.syncAlong(() -> {
            if (ahead) {
                copier.ahead(
                        () -> copier.live().pass(source, reader.beginForeign(name, false), Map.of(name, copy), false));
            }
            if (last) {
                copier.pass(source, reader.beginForeign(name, true), Map.of(name, copy), true);
            }
        });
    }

    /**
     * Keeps containers and other calls from one of this node's volumes until the result is closed.
     *
     * @throws VolumeFailure of the kind IN_USE if a container has it
     */
    public StateLock.Held whileUnused(String name) throws InterruptedException {
        var hold = node.volumes().holds().hold(List.of(name));
        try {
            users.requireNone(List.of(name), false);
            var lock = node.volumes().exclusive(name);
            return () -> {
                lock.close();
                hold.close();
            };
        } catch (RuntimeException e) {
            hold.close();
            throw e instanceof WorkFailure ? new VolumeFailure(VolumeFailure.Kind.IN_USE, WorkFailure.message(e)) : e;
        }
    }
}
