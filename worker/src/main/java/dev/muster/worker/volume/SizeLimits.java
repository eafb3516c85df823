package dev.muster.worker.volume;

import dev.muster.api.container.MountRules;
import dev.muster.host.FileTrees;
import dev.muster.host.Program;
import dev.muster.worker.mount.MountFailure;
import dev.muster.worker.mount.MountTable;
import dev.muster.worker.mount.Renames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;

/**
 * Makes the file system enforce a volume's option {@code size}: by a project quota on xfs, by a subvolume with a quota
 * group on btrfs. Stateless and repeatable, also for content that was copied here. Nothing may use the volume meanwhile.
 */
final class SizeLimits {
    /** Adopting existing content visits every file. */
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** The root of every btrfs subvolume has this inode number. */
    private static final long SUBVOLUME_INODE = 256;

    /** xfs rounds a limit up to its block size, which is at most this. */
    private static final long MAX_BLOCK_BYTES = 64 << 10;

    private SizeLimits() {}

    static void enforce(Volume volume) {
        var size = MountRules.sizeBytes(volume.options());
        if (volume.ofPlugin() || size.isEmpty()) {
            return;
        }
        var content = volume.mountpoint();
        try {
            switch (Files.getFileStore(content).type()) {
                case "xfs" -> xfs(content, size.get());
                case "btrfs" -> btrfs(content, size.get());
                case String other -> throw new IOException(content + " is on " + other);
            }
        } catch (IOException | MountFailure e) {
            throw new VolumeFailure(
                    VolumeFailure.Kind.INVALID,
                    "the size of volume " + volume.name() + " cannot be limited on this node: " + e.getMessage()
                            + ". The option size needs xfs mounted with prjquota, or btrfs after `btrfs quota enable`",
                    e);
        }
    }

    private static void xfs(Path content, long bytes) throws IOException {
        if (isWithin(content, bytes)) {
            return;
        }
        var top = MountTable.points().stream()
                .filter(content::startsWith)
                .max(Comparator.comparingInt(Path::getNameCount))
                .orElseThrow()
                .toString();
        if (!run("findmnt", "--noheadings", "--output", "OPTIONS", "--mountpoint", top)
                .contains("prjquota")) {
            throw new IOException(top + " has no project quotas");
        }
        // An inode number is unique while the directory exists. The top bit keeps clear of the operator's projects.
        long project = (Long.hashCode(inode(content)) & 0x3FFF_FFFFL) | 0x4000_0000L;
        var said = run(
                "xfs_quota",
                "-x",
                "-c",
                "project -s -p " + content + " " + project,
                "-c",
                "limit -p bhard=" + bytes + " " + project,
                top);
        // xfs_quota succeeds even if its commands fail.
        if (!isWithin(content, bytes)) {
            throw new IOException("xfs_quota has set no limit: " + said);
        }
    }

    /** Inside a project, xfs reports its limit as the size of the file system. */
    private static boolean isWithin(Path content, long bytes) throws IOException {
        return Files.getFileStore(content).getTotalSpace() < bytes + MAX_BLOCK_BYTES;
    }

    private static void btrfs(Path content, long bytes) throws IOException {
        var beside = content.resolveSibling("_limited");
        FileTrees.delete(beside);
        if (inode(content) != SUBVOLUME_INODE) {
            run("btrfs", "qgroup", "show", content.toString());
            run("btrfs", "subvolume", "create", beside.toString());
            run("cp", "--archive", "--reflink=auto", content + "/.", beside.toString());
            run("sync", "--file-system", beside.toString());
            Renames.exchange(beside, content);
            FileTrees.delete(beside);
        }
        run("btrfs", "qgroup", "limit", Long.toString(bytes), content.toString());
    }

    private static long inode(Path path) throws IOException {
        return (Long) Files.getAttribute(path, "unix:ino");
    }

    private static String run(String program, String... arguments) throws IOException {
        return new Program(program, arguments).answer(TIMEOUT);
    }

    /** Removes the directory of a new volume whose limit cannot be set. */
    static void enforceOnNew(Volume volume, Path directory) throws IOException {
        try {
            enforce(volume);
        } catch (VolumeFailure e) {
            if (VolumeContent.isEmpty(volume.mountpoint())) {
                FileTrees.delete(directory);
            }
            throw e;
        }
    }
}
