package dev.muster.worker.image.store;

import dev.muster.containerd.snapshots.ViewSnapshotRequest;
import dev.muster.containerd.types.Mount;
import dev.muster.host.Program;
import dev.muster.host.ProgramFailure;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageFailure.Kind;
import dev.muster.worker.mount.HeldPath;
import dev.muster.worker.mount.MountFailure;
import dev.muster.worker.mount.Mounts;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.runtime.containerd.ContainerdClient;
import dev.muster.worker.runtime.containerd.ImageRoots;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Mounts an image's file system for reading, to copy from it. */
public final class ImageFileSystems {

    private static final Duration COPY_TIMEOUT = Duration.ofMinutes(30);
    private static final int MAX_MESSAGE_BYTES = 4 << 10;

    /** What cp says on a file system that has no permissions, such as rclone's. The content is complete. */
    private static final Pattern NO_PERMISSIONS =
            Pattern.compile("cp: preserving permissions for .*: (Input/output error|Operation not supported)");

    private static final String KEY_PREFIX = "muster-copy-";

    private final ContainerdClient client;
    private final ImageRecords records;
    private final Path workDir;
    private final Random random;

    /** Unmounts anything that an earlier process left when it ended during a copy. */
    public ImageFileSystems(ContainerdClient client, ImageRecords records, Path workDir, Random random) {
        this.client = client;
        this.records = records;
        this.workDir = workDir;
        this.random = random;
        String[] leftovers = workDir.toFile().list((directory, name) -> name.startsWith(KEY_PREFIX));
        for (String key : leftovers == null ? new String[0] : leftovers) {
            release(key, workDir.resolve(key));
        }
    }

    public boolean copyDirectory(String chainId, String path, Path destination) {
        try {
            // A lease expires by itself, so the open file system is also removed after a crash and a reboot.
            String lease = records.openLease();
            try {
                return copyDirectory(chainId, path, destination, lease);
            } finally {
                records.closeLease(lease);
            }
        } catch (RuntimeFailure e) {
            throw new ImageFailure(Kind.LOCAL, String.valueOf(e.getMessage()), e);
        }
    }

    private boolean copyDirectory(String chainId, String path, Path destination, String lease) {
        String key = KEY_PREFIX + HexFormat.of().toHexDigits(random.nextLong());
        Path root = workDir.resolve(key);
        try {
            List<Mount> mounts = client.call(
                    "open file system " + chainId,
                    () -> ContainerdClient.leased(client.snapshots(), lease)
                            .view(ViewSnapshotRequest.newBuilder()
                                    .setSnapshotter(ContainerdClient.SNAPSHOTTER)
                                    .setKey(key)
                                    .setParent(chainId)
                                    .build())
                            .getMountsList());
            Files.createDirectories(root);
            ImageRoots.mountLayers(mounts.getFirst(), root);
            return copyFrom(root, path, destination);
        } catch (IOException | MountFailure e) {
            throw new ImageFailure(
                    Kind.LOCAL, "cannot copy " + path + " of an image to " + destination + ": " + e.getMessage(), e);
        } finally {
            release(key, root);
        }
    }

    /** Links are resolved as in the image's containers, so they never lead out of the image. */
    private static boolean copyFrom(Path root, String path, Path destination) throws IOException {
        try (HeldPath source = HeldPath.inRoot(root, path).orElse(null)) {
            if (source == null || !Files.isDirectory(source.path())) {
                return false;
            }
            copy(source.path(), destination);
            return true;
        }
    }

    /** Uses cp, which preserves owners, times, links, sparse files and extended attributes. */
    private static void copy(Path source, Path destination) throws IOException {
        try (Stream<Path> present = Files.list(destination)) {
            if (present.findAny().isPresent()) {
                throw new IOException(destination + " is not empty");
            }
        }
        var cp = new Program("cp", "--archive", "--no-target-directory", source + "/.", destination.toString())
                .timeout(COPY_TIMEOUT)
                .mergeErrors();
        var words = new StringBuilder();
        var withoutPermissions = new AtomicBoolean();
        try {
            int code = cp.run(line -> {
                        if (NO_PERMISSIONS.matcher(line).matches()) {
                            withoutPermissions.set(true);
                        } else if (words.length() < MAX_MESSAGE_BYTES) {
                            words.append(line).append('\n');
                        }
                    })
                    .code();
            if (code != 0 && !(code == 1 && withoutPermissions.get() && words.isEmpty())) {
                throw new IOException(
                        words.isEmpty()
                                ? "cp ended with code " + code
                                : words.toString().strip());
            }
        } catch (ProgramFailure e) {
            throw new IOException(e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private void release(String key, Path root) {
        try {
            if (Files.exists(root)) {
                Mounts.unmount(root);
                Files.delete(root);
            }
            client.removeSnapshot("close file system " + key, key);
        } catch (IOException | MountFailure | RuntimeFailure e) {
            System.getLogger(ImageFileSystems.class.getName())
                    .log(System.Logger.Level.WARNING, "cannot release " + root + ": " + e.getMessage());
        }
    }
}
