package dev.muster.cli.share;

import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.console.Console;
import dev.muster.cli.json.Json;
import dev.muster.oci.ArchiveReader;
import dev.muster.oci.ArchivedImage;
import dev.muster.tar.Compression;
import dev.muster.tar.TarFile;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.ZipException;

/**
 * An open archive of images. A plain file is read in place; a stream or a compressed file is copied to a temporary one.
 *
 * @param title what messages call it
 */
record ImageArchive(String title, TarFile files) implements AutoCloseable {

    static ImageArchive open(Console console, Path file) {
        String title = file.toString();
        if (Files.isDirectory(file)) {
            throw new CommandFailure(file + " is a directory. For an OCI layout, run `tar -C " + file
                    + " -c . | muster image share -i -`");
        }
        try {
            if (Files.isRegularFile(file) && !isCompressed(file)) {
                return new ImageArchive(title, TarFile.open(file, ArchiveReader.MAX_FILES));
            }
            try (InputStream in = Files.newInputStream(file)) {
                return read(console, title, in);
            }
        } catch (IOException failure) {
            throw unreadable(title, failure);
        }
    }

    private static boolean isCompressed(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return Compression.of(in.readNBytes(Compression.MAX_MAGIC)) != Compression.NONE;
        }
    }

    static ImageArchive read(Console console, String title, InputStream stream) {
        try {
            InputStream in = Compression.withoutGzip(stream, "muster image share -i -");
            return new ImageArchive(
                    title, TarFile.open(TemporaryFile.write(console, in::transferTo), ArchiveReader.MAX_FILES));
        } catch (IOException failure) {
            throw unreadable(title, failure);
        }
    }

    /** The images by their short names. Those without a name count as one, under the empty name. */
    Map<String, ArchivedImage> images() {
        try {
            return new ArchiveReader(title, files, bytes -> Json.read(new String(bytes, StandardCharsets.UTF_8)))
                    .images();
        } catch (IOException failure) {
            throw unreadable(title, failure);
        }
    }

    /** The image with that name, or else the only one. */
    ArchivedImage image(String name) {
        var images = images();
        // Podman and buildah put "localhost/" before a name without a registry.
        var named = images.getOrDefault(name, images.get("localhost/" + name));
        if (named != null) {
            return named;
        }
        if (images.values().stream().distinct().count() > 1) {
            throw new CommandFailure(title + " has several images, and none is called " + name + ". It has "
                    + images.keySet().stream()
                            .map(each -> each.isEmpty() ? "<none>" : each)
                            .collect(Collectors.joining(", ")));
        }
        return images.values().iterator().next();
    }

    static CommandFailure unreadable(String title, IOException failure) {
        return new CommandFailure("cannot read " + title + ": " + reason(failure));
    }

    static String reason(IOException failure) {
        return switch (failure) {
            case NoSuchFileException _ -> "no such file or directory";
            case AccessDeniedException _ -> "permission denied";
            case EOFException _ -> "the archive is truncated";
            case ZipException _ -> "the archive is damaged: " + failure.getMessage();
            default -> String.valueOf(failure.getMessage());
        };
    }

    @Override
    public void close() {
        try {
            files.close();
        } catch (IOException failure) {
            throw unreadable(title, failure);
        }
    }
}
