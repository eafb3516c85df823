package dev.muster.worker.runtime.containerd;

import dev.muster.containerd.snapshots.MountsRequest;
import dev.muster.containerd.snapshots.PrepareSnapshotRequest;
import dev.muster.containerd.types.Mount;
import dev.muster.worker.runtime.ContainerDisk;
import dev.muster.worker.runtime.ImageHandle;
import dev.muster.worker.runtime.RuntimeFailure;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The file systems of containers as containerd's snapshotter keeps them. Thread safe. */
record ContainerDisks(ContainerdClient client, InstantSource clock) {
    /** Keeps a snapshot from the garbage collector while no container names it, and until we remove it. */
    private static final String GC_ROOT = "containerd.io/gc.root";

    /** Creates the container's file system. Fails with ALREADY_EXISTS if it has one. */
    List<Mount> make(String containerId, ImageHandle image) {
        var request = PrepareSnapshotRequest.newBuilder()
                .setSnapshotter(ContainerdClient.SNAPSHOTTER)
                .setKey(containerId)
                .setParent(image.chainId())
                .putLabels(GC_ROOT, clock.instant().toString());
        return client.call(
                "create the file system of container " + containerId,
                () -> client.snapshots().prepare(request.build()).getMountsList());
    }

    /** Adds the file by which programs notice that they run in a container. Call it before the files are mounted. */
    static void mark(List<Mount> mounts) {
        var written = option(mounts.getFirst().getOptionsList(), "upperdir=");
        try {
            if (written.isPresent()) {
                Files.createFile(Path.of(written.get() + ContainerDisk.MARK));
            }
        } catch (FileAlreadyExistsException _) {
            // From an earlier run.
        } catch (IOException e) {
            throw RuntimeFailure.internal("cannot write " + ContainerDisk.MARK, e);
        }
    }

    /** The container's existing file system, or a new one. */
    List<Mount> keep(String containerId, ImageHandle image) {
        return RuntimeFailure.unlessGone(() -> mounts(containerId)).orElseGet(() -> make(containerId, image));
    }

    void remove(String containerId) {
        client.removeSnapshot("remove the file system of container " + containerId, containerId);
    }

    private List<Mount> mounts(String containerId) {
        var request = MountsRequest.newBuilder()
                .setSnapshotter(ContainerdClient.SNAPSHOTTER)
                .setKey(containerId);
        return client.call(
                "find the files of container " + containerId,
                () -> client.snapshots().mounts(request.build()).getMountsList());
    }

    ContainerDisk of(String containerId) {
        List<Mount> mounts = mounts(containerId);
        List<String> options = mounts.getFirst().getOptionsList();
        return new ContainerDisk(
                option(options, "upperdir=")
                        .map(Path::of)
                        .orElseThrow(() -> new RuntimeFailure(
                                RuntimeFailure.Kind.INTERNAL,
                                "the files of container " + containerId + " are not stored in layers: " + mounts)),
                option(options, "lowerdir=").stream()
                        .flatMap(layers -> Stream.of(layers.split(":", -1)))
                        .map(Path::of)
                        .toList());
    }

    /** Whether the container has its own version of a file, by its path without the first slash. */
    static boolean hasWritten(List<Mount> mounts, String path) {
        return option(mounts.getFirst().getOptionsList(), "upperdir=")
                .filter(written -> Files.exists(Path.of(written, path), LinkOption.NOFOLLOW_LINKS))
                .isPresent();
    }

    private static Optional<String> option(List<String> options, String name) {
        return options.stream()
                .filter(option -> option.startsWith(name))
                .map(option -> option.substring(name.length()))
                .findFirst();
    }

    ContainerDisk.Size size(String containerId) {
        var sizes = new SnapshotSizes(client);
        return new ContainerDisk.Size(
                sizes.bytes(containerId),
                sizes.stack(containerId).stream().mapToLong(sizes::bytes).sum());
    }
}
