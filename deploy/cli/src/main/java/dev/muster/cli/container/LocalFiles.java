package dev.muster.cli.container;

import static java.util.Objects.requireNonNull;

import dev.muster.tar.FileNames;
import dev.muster.tar.TarEntry;
import dev.muster.tar.TarEntry.FileType;
import dev.muster.tar.TarReader;
import dev.muster.tar.TarWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.Map;

/**
 * Packs local files, and unpacks archives from a container. The container's owner controls such an archive, so no name
 * or link in it may lead out of the target directory. An instance is used once.
 */
final class LocalFiles {
    private static final LinkOption NOFOLLOW = LinkOption.NOFOLLOW_LINKS;
    private static final int TYPE = 0170000;
    private static final int PERMISSIONS = 07777;

    private long bytes;

    /** The total size of the files. */
    long bytes() {
        return bytes;
    }

    /** The last part of a path; {@code .} if the path ends with that, or has no last part. */
    static String lastPart(String path) {
        if (path.equals(".") || path.endsWith("/.")) {
            return ".";
        }
        var name = Path.of(path.isEmpty() ? "/" : path).getFileName();
        return name == null ? "." : name.toString();
    }

    /**
     * Writes a file or directory as an archive.
     *
     * @param name its name in the archive
     */
    void pack(Path file, String name, OutputStream out) throws IOException {
        var writer = new TarWriter(out);
        add(file, name, writer);
        writer.end();
    }

    private void add(Path file, String name, TarWriter writer) throws IOException {
        Map<String, Object> status = Files.readAttributes(file, "unix:mode,uid,gid,size,lastModifiedTime", NOFOLLOW);
        int mode = (int) requireNonNull(status.get("mode"));
        var type = switch (mode & TYPE) {
            case 0100000 -> FileType.FILE;
            case 0040000 -> FileType.DIRECTORY;
            case 0120000 -> FileType.SYMBOLIC_LINK;
            default -> throw new IOException(file + " is not a file, directory or link");
        };
        var entry = new TarEntry(
                type == FileType.DIRECTORY ? name + "/" : name,
                type,
                mode & PERMISSIONS,
                Integer.toUnsignedLong((int) requireNonNull(status.get("uid"))),
                Integer.toUnsignedLong((int) requireNonNull(status.get("gid"))),
                type == FileType.FILE ? (long) requireNonNull(status.get("size")) : 0,
                ((FileTime) requireNonNull(status.get("lastModifiedTime"))).toInstant(),
                type == FileType.SYMBOLIC_LINK ? FileNames.text(Files.readSymbolicLink(file)) : "",
                0,
                0);
        bytes += entry.size();
        try (var content = type == FileType.FILE ? Files.newInputStream(file) : InputStream.nullInputStream()) {
            writer.add(entry, content);
        }
        if (type == FileType.DIRECTORY) {
            try (var below = Files.newDirectoryStream(file)) {
                for (var each : below) {
                    add(each, name + "/" + FileNames.text(each.getFileName()), writer);
                }
            }
        }
    }

    /**
     * Unpacks into a directory.
     *
     * @param before the first part of the archive's names
     * @param now the name that replaces that part
     */
    void unpack(InputStream archive, Path directory, String before, String now) throws IOException {
        var reader = new TarReader(archive);
        for (var next = reader.next(); next.isPresent(); next = reader.next()) {
            var entry = next.get();
            var target = directory.resolve(renamed(entry.name(), before, now)).normalize();
            if (!target.startsWith(directory.normalize())) {
                throw new IOException(
                        "the container sent a file name that points outside " + directory + ": " + entry.name());
            }
            if (!target.equals(directory.normalize())) {
                requireDirectories(directory.normalize(), target);
                write(entry, target, reader.content(), directory, before, now);
            }
        }
    }

    private static Path renamed(String name, String before, String now) {
        return FileNames.path(
                name.equals(before) || name.startsWith(before + "/") ? now + name.substring(before.length()) : name);
    }

    /** Checks that all paths between the top and the target are directories, not links. */
    private static void requireDirectories(Path top, Path target) throws IOException {
        var relative = top.relativize(target);
        for (int i = 1; i < relative.getNameCount(); i++) {
            var between = top.resolve(relative.subpath(0, i));
            if (!Files.isDirectory(between, NOFOLLOW)) {
                throw new IOException("the container sent a file inside " + between + ", which is not a directory");
            }
        }
    }

    private void write(TarEntry entry, Path target, InputStream content, Path directory, String before, String now)
            throws IOException {
        boolean isDirectory = Files.isDirectory(target, NOFOLLOW);
        if (entry.type() == FileType.DIRECTORY) {
            if (!isDirectory) {
                Files.createDirectory(target);
            }
        } else if (isDirectory) {
            throw new IOException("cannot overwrite directory " + target + " with a file");
        } else {
            Files.deleteIfExists(target);
            switch (entry.type()) {
                case FILE -> {
                    try (var out = Files.newOutputStream(target, StandardOpenOption.CREATE_NEW)) {
                        bytes += content.transferTo(out);
                    }
                }
                case SYMBOLIC_LINK -> {
                    Files.createSymbolicLink(target, FileNames.path(entry.link()));
                    return;
                }
                case HARD_LINK -> {
                    var other = directory
                            .resolve(renamed(entry.link(), before, now))
                            .normalize();
                    if (!other.startsWith(directory.normalize())) {
                        throw new IOException("the container sent a link to an outside path: " + entry.link());
                    }
                    requireDirectories(directory.normalize(), other);
                    Files.createLink(target, other);
                    return;
                }
                case CHARACTER_DEVICE, BLOCK_DEVICE, PIPE, DIRECTORY ->
                    throw new IOException(entry.name() + " is a device or a pipe, which is not copied");
            }
        }
        // Drop setuid, setgid and sticky bits: a container's file must not run as another user here.
        Files.setAttribute(target, "unix:mode", entry.mode() & 0777);
        Files.setLastModifiedTime(target, FileTime.from(entry.modified()));
    }
}
