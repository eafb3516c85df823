package dev.muster.worker.runtime.containerd;

import dev.muster.containerd.types.Mount;
import dev.muster.worker.mount.LayerMount;
import dev.muster.worker.mount.MountFailure;
import dev.muster.worker.mount.Mounts;
import dev.muster.worker.runtime.RuntimeFailure;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Mounts images for inspection, each at its own mount point below one directory. Thread safe. */
public final class ImageRoots {
    private static final String LAYERS = "lowerdir=";

    private final Path directory;

    /** Unmounts anything that an earlier process left when it was killed. */
    ImageRoots(Path directory) {
        this.directory = directory;
        try {
            Files.createDirectories(directory);
            // Other users must not reach the files of images, some of which have the setuid bit.
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
            try (DirectoryStream<Path> left = Files.newDirectoryStream(directory)) {
                left.forEach(ImageRoots::unmount);
            }
        } catch (IOException e) {
            throw RuntimeFailure.internal("cannot use the directory " + directory, e);
        }
    }

    /**
     * Mounts an image; pass the result to {@link #unmount} afterwards.
     *
     * @param mounts the snapshotter's mounts for a new container
     */
    Path mount(List<Mount> mounts) {
        try {
            Path place = Files.createTempDirectory(directory, "image-");
            mountLayers(mounts.getFirst(), place);
            return place;
        } catch (IOException | MountFailure e) {
            throw RuntimeFailure.internal("cannot inspect the image", e);
        }
    }

    /**
     * Mounts a snapshot without its writable layer. Throws {@link MountFailure}.
     *
     * @param mount from the snapshotter: an overlay, or a bind of a single directory
     */
    public static void mountLayers(Mount mount, Path place) {
        List<Path> layers = new ArrayList<>();
        List<String> options = new ArrayList<>();
        if (mount.getType().equals("bind")) {
            layers.add(Path.of(mount.getSource()));
        }
        for (String option : mount.getOptionsList()) {
            if (option.startsWith(LAYERS)) {
                Stream.of(option.substring(LAYERS.length()).split(":", -1))
                        .map(Path::of)
                        .forEach(layers::add);
            } else if (!option.startsWith("upperdir=") && !option.startsWith("workdir=") && !option.equals("ro")) {
                options.add(option);
            }
        }
        if (layers.isEmpty()) {
            throw new RuntimeFailure(
                    RuntimeFailure.Kind.INTERNAL, "containerd returned a file system without layers: " + mount);
        }
        LayerMount.mount(layers, options, place);
    }

    static void unmount(Path place) {
        try {
            Mounts.unmount(place);
            Files.deleteIfExists(place);
        } catch (IOException | MountFailure e) {
            throw RuntimeFailure.internal("cannot unmount the image from " + place, e);
        }
    }
}
