package dev.muster.worker.mount;

import dev.muster.tar.FileNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** The mounts in this process's mount namespace, as the kernel lists them. */
public final class MountTable {
    private static final Path TABLE = Path.of("/proc/self/mountinfo");

    /** Fields before the mount point in a line of mountinfo, proc(5). */
    private static final int MOUNT_POINT_FIELD = 4;

    private static final int OCTAL_DIGITS = 3;

    private MountTable() {}

    /** All mount points. */
    public static Set<Path> points() {
        return points(TABLE);
    }

    /** The mount points in a process's mount namespace, with the paths that the process sees. */
    public static Set<Path> pointsOf(int pid) {
        return points(Path.of("/proc/" + pid + "/mountinfo"));
    }

    private static Set<Path> points(Path table) {
        try {
            var points = new HashSet<Path>();
            // Paths are bytes. One character per byte preserves paths that are not valid text.
            for (var line : Files.readAllLines(table, StandardCharsets.ISO_8859_1)) {
                points.add(FileNames.path(unescape(line.split(" ", MOUNT_POINT_FIELD + 2)[MOUNT_POINT_FIELD])));
            }
            return points;
        } catch (IOException e) {
            throw new UncheckedIOException("could not read " + table, e);
        }
    }

    /** A mounted file system: its type, such as {@code tmpfs}, and what was mounted. */
    public record FileSystem(String type, String source) {}

    /** The file system of a held file. Empty if the file's mount is not in the process's mount namespace (any more). */
    public static Optional<FileSystem> fileSystem(int pid, HeldPath file) throws IOException {
        var id = file.mountId() + " ";
        return Files.readAllLines(Path.of("/proc/" + pid + "/mountinfo"), StandardCharsets.ISO_8859_1).stream()
                .filter(line -> line.startsWith(id))
                .map(line ->
                        line.substring(line.indexOf(" - ") + " - ".length()).split(" ", -1))
                .map(fields -> new FileSystem(fields[0], fields[1]))
                .findFirst();
    }

    /** A file system's type, and where it is mounted. */
    public record Mounted(Path point, String type) {}

    /** The mount that has a path without links. Of several at one point, the last hides the others. */
    public static Mounted around(Path real) throws IOException {
        var found = new Mounted(Path.of("/"), "");
        for (var line : Files.readAllLines(TABLE, StandardCharsets.ISO_8859_1)) {
            var point = FileNames.path(unescape(line.split(" ", MOUNT_POINT_FIELD + 2)[MOUNT_POINT_FIELD]));
            if (real.startsWith(point) && point.startsWith(found.point())) {
                found = new Mounted(
                        point,
                        line.substring(line.indexOf(" - ") + " - ".length()).split(" ", 2)[0]);
            }
        }
        return found;
    }

    /** The directory that takes the writes to a process's root; empty unless that is an overlay. */
    public static Optional<Path> upperDirectory(long pid) throws IOException {
        return Files.readAllLines(Path.of("/proc/" + pid + "/mountinfo"), StandardCharsets.ISO_8859_1).stream()
                .filter(line -> line.split(" ", -1)[MOUNT_POINT_FIELD].equals("/") && line.contains(",upperdir="))
                .map(line -> FileNames.path(unescape(line.replaceFirst(".*,upperdir=([^,]*).*", "$1"))))
                .findFirst();
    }

    public static boolean isMountPoint(Path path) {
        return points().contains(path.toAbsolutePath().normalize());
    }

    /** Space, tab, newline and backslash are written as a backslash and three octal digits. */
    static String unescape(String field) {
        var bytes = new StringBuilder();
        for (int i = 0; i < field.length(); i++) {
            if (field.charAt(i) == '\\' && i + OCTAL_DIGITS < field.length()) {
                bytes.append((char) Integer.parseInt(field.substring(i + 1, i + 1 + OCTAL_DIGITS), 8));
                i += OCTAL_DIGITS;
            } else {
                bytes.append(field.charAt(i));
            }
        }
        return FileNames.text(bytes.toString().getBytes(StandardCharsets.ISO_8859_1), 0, bytes.length());
    }
}
