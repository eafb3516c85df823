package dev.muster.worker.log;

import dev.muster.api.LogStream;
import dev.muster.host.AtomicFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.TreeSet;

/**
 * One container's log files, with one JSON object per line as Docker writes them. Files are numbered and never renamed.
 * The file with the highest number is being written; those with the lowest are deleted first. Not thread safe.
 */
final class JsonLog implements AutoCloseable {

    private static final String PREFIX = "json.";
    private static final String PACKED = ".gz";

    private final JsonLineWriter lines;
    private final Path directory;
    private final LogRecipe recipe;
    private final ByteArrayOutputStream entry = new ByteArrayOutputStream();
    private final ByteArrayOutputStream batch = new ByteArrayOutputStream();
    private FileChannel file;
    private long generation;
    private long length;
    private DeleteListener deleteListener = _ -> {};

    /** Is notified before rotation deletes a file. */
    @FunctionalInterface
    interface DeleteListener {
        void deleting(long generation) throws IOException;
    }

    /** Resumes exactly at the position: anything written after it is truncated. */
    JsonLog(Path directory, LogRecipe recipe, LogPosition position) throws IOException {
        this.directory = directory;
        this.recipe = recipe;
        this.lines = new JsonLineWriter(recipe.origin().attributes());
        this.generation = position.generation();
        this.length = position.length();
        for (long each : generations(directory)) {
            if (each > generation) {
                delete(each);
            }
        }
        file = open(generation);
        file.truncate(length);
        length = Math.min(length, file.size());
    }

    static Path file(Path directory, long generation) {
        return directory.resolve(PREFIX + generation);
    }

    /**
     * The file that is being written, under the name that Docker gives it. A hard link, because collectors such as
     * Filebeat skip symbolic links.
     */
    static Path current(Path directory) {
        return directory.resolve(directory.getFileName() + "-json.log");
    }

    static Path packed(Path directory, long generation) {
        return directory.resolve(PREFIX + generation + PACKED);
    }

    /** The numbers of the existing files, ascending. */
    static List<Long> generations(Path directory) throws IOException {
        TreeSet<Long> result = new TreeSet<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, PREFIX + "*")) {
            for (Path each : files) {
                result.add(Long.parseLong(
                        each.getFileName().toString().substring(PREFIX.length()).replace(PACKED, "")));
            }
        }
        return List.copyOf(result);
    }

    private FileChannel open(long number) throws IOException {
        var path = file(directory, number);
        if (Files.notExists(path)) {
            Files.createFile(path);
        }
        if (recipe.driver().getName().isEmpty() || recipe.driver().getName().equals("json-file")) {
            link(path);
        }
        return FileChannel.open(path, StandardOpenOption.WRITE, StandardOpenOption.APPEND);
    }

    /** Renames the earlier link as Docker does: by this event, collectors know to finish that file and open the next. */
    private void link(Path path) throws IOException {
        var current = current(directory);
        var previous = directory.resolve(current.getFileName() + ".1");
        if (Files.isRegularFile(current, LinkOption.NOFOLLOW_LINKS)) {
            if (Files.isSameFile(current, path)) {
                return;
            }
            AtomicFiles.rename(current, previous);
        }
        Files.deleteIfExists(current);
        Files.createLink(current, path);
        if (recipe.rotation().maxFiles() == 1 || recipe.rotation().compress()) {
            // The link would keep a deleted file on the disk.
            Files.deleteIfExists(previous);
        }
    }

    long generation() {
        return generation;
    }

    /** The length of the current file, without the lines of an open batch. */
    long length() {
        return length;
    }

    void append(Instant time, LogStream stream, byte[] bytes, int from, int to) throws IOException {
        entry.reset();
        lines.write(entry, time, stream, bytes, from, to);
        long filled = length + batch.size();
        if (filled > 0 && filled + entry.size() > recipe.maxSizeBytes()) {
            flush();
            rotate();
        }
        entry.writeTo(batch);
    }

    /** Writes the batch; its lines can be read from then on. */
    void flush() throws IOException {
        if (batch.size() == 0) {
            return;
        }
        if (file.size() < length) {
            // A user has emptied the file to free the disk. Positions must never go backwards.
            rotate();
        }
        ByteBuffer bytes = ByteBuffer.wrap(batch.toByteArray());
        while (bytes.hasRemaining()) {
            file.write(bytes);
        }
        length += batch.size();
        batch.reset();
    }

    private void rotate() throws IOException {
        file.close();
        generation++;
        length = 0;
        file = open(generation);
        file.truncate(0);
        deleteBefore(generation - recipe.rotation().maxFiles() + 1);
    }

    void deleteBefore(long firstKept) throws IOException {
        for (long each : generations(directory)) {
            if (each < firstKept) {
                deleteListener.deleting(each);
                delete(each);
            }
        }
    }

    private void delete(long number) throws IOException {
        Files.deleteIfExists(file(directory, number));
        Files.deleteIfExists(packed(directory, number));
    }

    void beforeDeleting(DeleteListener next) {
        deleteListener = next;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
