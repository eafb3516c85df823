package dev.muster.worker.files;

import static java.util.Objects.requireNonNull;

import dev.muster.tar.TarEntry;
import dev.muster.tar.TarEntry.FileType;
import dev.muster.worker.mount.IdRange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * The status of a file. For a symbolic link, it describes the link and never its target.
 *
 * @param mode type and permissions, as in stat(2)
 * @param id the same for all names of one file
 */
public record FileStatus(int mode, int uid, int gid, long size, Instant modified, long device, Object id, int names) {
    private static final String ATTRIBUTES = "unix:mode,uid,gid,size,lastModifiedTime,rdev,fileKey,nlink";
    private static final int TYPE = 0170000;
    private static final int PERMISSIONS = 07777;

    /** Go's bits for types and special permissions, as Docker's API uses them. */
    private static final long GO_DIRECTORY = 1L << 31;

    private static final long GO_LINK = 1L << 27;
    private static final long GO_DEVICE = 1L << 26;
    private static final long GO_PIPE = 1L << 25;
    private static final long GO_SOCKET = 1L << 24;
    private static final long GO_SET_UID = 1L << 23;
    private static final long GO_SET_GID = 1L << 22;
    private static final long GO_CHARACTERS = 1L << 21;
    private static final long GO_STICKY = 1L << 20;

    /** Empty if there is no such file. */
    static Optional<FileStatus> of(Path path) throws IOException {
        try {
            return Optional.of(of(Files.readAttributes(path, ATTRIBUTES, LinkOption.NOFOLLOW_LINKS)));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    private static FileStatus of(Map<String, Object> all) {
        return new FileStatus(
                (int) requireNonNull(all.get("mode")),
                (int) requireNonNull(all.get("uid")),
                (int) requireNonNull(all.get("gid")),
                (long) requireNonNull(all.get("size")),
                ((FileTime) requireNonNull(all.get("lastModifiedTime"))).toInstant(),
                (long) requireNonNull(all.get("rdev")),
                requireNonNull(all.get("fileKey")),
                (int) requireNonNull(all.get("nlink")));
    }

    /** Empty for a socket, which an archive cannot hold. */
    Optional<FileType> type() {
        return switch (mode & TYPE) {
            case 0100000 -> Optional.of(FileType.FILE);
            case 0040000 -> Optional.of(FileType.DIRECTORY);
            case 0120000 -> Optional.of(FileType.SYMBOLIC_LINK);
            case 0020000 -> Optional.of(FileType.CHARACTER_DEVICE);
            case 0060000 -> Optional.of(FileType.BLOCK_DEVICE);
            case 0010000 -> Optional.of(FileType.PIPE);
            default -> Optional.empty();
        };
    }

    public boolean isDirectory() {
        return type().equals(Optional.of(FileType.DIRECTORY));
    }

    /** Whether this is a whiteout, with which overlayfs marks a file of the lower layers as deleted. */
    boolean isWhiteout() {
        return type().equals(Optional.of(FileType.CHARACTER_DEVICE)) && device == 0;
    }

    TarEntry entry(IdRange ids, String name, FileType type, String link) {
        return new TarEntry(
                name,
                type,
                mode & PERMISSIONS,
                ids.inside(Integer.toUnsignedLong(uid), ids.firstUid()),
                ids.inside(Integer.toUnsignedLong(gid), ids.firstGid()),
                type == FileType.FILE ? size : 0,
                modified,
                link,
                // As in glibc's major(3) and minor(3).
                (int) (((device >>> 8) & 0xfff) | ((device >>> 32) & ~0xfffL)),
                (int) ((device & 0xff) | ((device >>> 12) & ~0xffL)));
    }

    /** As Go's {@code os.FileMode}. */
    public long goMode() {
        long type = switch (mode & TYPE) {
            case 0040000 -> GO_DIRECTORY;
            case 0120000 -> GO_LINK;
            case 0020000 -> GO_DEVICE | GO_CHARACTERS;
            case 0060000 -> GO_DEVICE;
            case 0010000 -> GO_PIPE;
            case 0140000 -> GO_SOCKET;
            default -> 0;
        };
        return type
                | (mode & 0777)
                | ((mode & 04000) == 0 ? 0 : GO_SET_UID)
                | ((mode & 02000) == 0 ? 0 : GO_SET_GID)
                | ((mode & 01000) == 0 ? 0 : GO_STICKY);
    }
}
