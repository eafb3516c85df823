package dev.muster.tar;

import java.time.Instant;

/**
 * One file of an archive, without its content.
 *
 * @param name its path in the archive
 * @param mode permission bits, including set-user-id, set-group-id and sticky
 * @param size the size of the content that follows; 0 except for regular files
 * @param link the target of a link; empty for other entries
 * @param major the major number of a device
 * @param minor the minor number of a device
 */
public record TarEntry(
        String name,
        FileType type,
        int mode,
        long uid,
        long gid,
        long size,
        Instant modified,
        String link,
        int major,
        int minor) {
    /** The type of an entry, with its flag in the archive. */
    public enum FileType {
        FILE('0'),
        HARD_LINK('1'),
        SYMBOLIC_LINK('2'),
        CHARACTER_DEVICE('3'),
        BLOCK_DEVICE('4'),
        DIRECTORY('5'),
        PIPE('6');

        final char flag;

        FileType(char flag) {
            this.flag = flag;
        }
    }

    /** A file that only root may change, and everybody may read. */
    public static TarEntry file(String name, long size, Instant modified) {
        return new TarEntry(name, FileType.FILE, 0644, 0, 0, size, modified, "", 0, 0);
    }

    /** The same entry with another size. */
    public TarEntry sized(long bytes) {
        return new TarEntry(name, type, mode, uid, gid, bytes, modified, link, major, minor);
    }

    /** The same entry as a hard link to another file. */
    public TarEntry linkedTo(String other) {
        return new TarEntry(name, FileType.HARD_LINK, mode, uid, gid, 0, modified, other, 0, 0);
    }
}
