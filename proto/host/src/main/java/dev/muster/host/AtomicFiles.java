package dev.muster.host;

import java.io.IOException;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;

/** Replaces files in one step. What it creates, only the owner may read. One writer for each file. */
public final class AtomicFiles {
    /** Ends the name of a new content until it is complete. A crash may leave such a file. */
    public static final String UNFINISHED = ".new";

    private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rw-------");
    private static final FileAttribute<?> FILE = PosixFilePermissions.asFileAttribute(OWNER_ONLY);

    private AtomicFiles() {}

    public static Path createDirectories(Path directory) throws IOException {
        return Files.createDirectories(directory, mode("rwx------"));
    }

    /** The permissions of a new file or directory, such as {@code rw-------}. */
    public static FileAttribute<?> mode(String permissions) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions));
    }

    /** Opens a new, empty file for writing, in place of one of that name. */
    public static FileChannel create(Path file) throws IOException {
        Files.deleteIfExists(file);
        return FileChannel.open(file, EnumSet.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), FILE);
    }

    /** Replaces the file's content: after a crash it is the old or the new, never a mixture. */
    public static void replace(Path file, byte[] content) throws IOException {
        var beside = writeBeside(file, content);
        sync(beside);
        move(beside, file);
    }

    /** Readers see the old or the new content, but a loss of power may leave neither. It does not wait for the disk. */
    public static void replaceWithoutSync(Path file, byte[] content) throws IOException {
        rename(writeBeside(file, content), file);
    }

    private static Path writeBeside(Path file, byte[] content) throws IOException {
        var beside = file.resolveSibling(file.getFileName() + UNFINISHED);
        Files.deleteIfExists(beside);
        return Files.write(Files.createFile(beside, FILE), content);
    }

    /** Gives a file or a directory another name in one step, in place of what has that name. */
    public static void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Renames a file whose content is on the disk, and syncs the new name to the disk too. */
    public static void move(Path from, Path to) throws IOException {
        rename(from, to);
        sync(Objects.requireNonNull(to.toAbsolutePath().getParent()));
    }

    public static void delete(Path file) throws IOException {
        if (Files.deleteIfExists(file)) {
            sync(Objects.requireNonNull(file.getParent()));
        }
    }

    /** Puts a file's content, or the names in a directory, on the disk. Unlike a FileChannel, it ignores interrupts. */
    public static void sync(Path path) throws IOException {
        try (var channel = AsynchronousFileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
