package dev.muster.blob;

import dev.muster.api.Blob;
import dev.muster.host.AtomicFiles;
import dev.muster.host.SizeText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A directory of files that are named by their digests. A blob appears only when it is complete and checked. Thread-safe. */
public final class BlobStore {
    private static final String SHA256 = "sha256:";
    private static final Pattern DIGEST = Pattern.compile(SHA256 + "[0-9a-f]{64}");

    private final Path complete;
    private final Path partial;
    private final long reserveBytes;
    private final LongSupplier freeBytes;

    // Guarded by this.
    private final Map<String, BlobWriter> writers = new HashMap<>();

    /**
     * The directory is created with the first blob.
     *
     * @param reserveBytes how much of the disk must stay free
     */
    public BlobStore(Path directory, long reserveBytes) {
        this(directory, reserveBytes, directory.toFile()::getUsableSpace);
    }

    public BlobStore(Path directory, long reserveBytes, LongSupplier freeBytes) {
        this.freeBytes = freeBytes;
        this.complete = directory.resolve("sha256");
        this.partial = directory.resolve("partial");
        this.reserveBytes = reserveBytes;
    }

    public static boolean isDigest(String text) {
        return DIGEST.matcher(text).matches();
    }

    /** Whether anything was ever written. */
    public boolean exists() {
        return Files.isDirectory(complete);
    }

    public Optional<Path> find(String digest) {
        return isDigest(digest) ? Optional.of(file(complete, digest)).filter(Files::isRegularFile) : Optional.empty();
    }

    /** Begins a blob, or goes on where an earlier writer was closed. Its space is reserved until the writer is closed. */
    public synchronized BlobWriter write(Blob blob) throws IOException {
        var digest = blob.getDigest();
        if (!isDigest(digest) || blob.getSize() < 0) {
            throw new BlobFailure(BlobFailure.Reason.DAMAGED, "a blob needs a SHA-256 digest and a size");
        }
        if (writers.containsKey(digest)) {
            throw new BlobFailure(BlobFailure.Reason.BUSY, digest + " is already being received");
        }
        requireSpace(List.of(blob));
        var writer = new BlobWriter(blob, file(partial, digest), file(complete, digest), this);
        writers.put(digest, writer);
        return writer;
    }

    /** Waits until the blob's present writer is closed, or until the timeout. */
    public void awaitWriter(String digest, Duration timeout) throws InterruptedException {
        BlobWriter other;
        synchronized (this) {
            other = writers.get(digest);
        }
        if (other != null) {
            other.awaitClose(timeout);
        }
    }

    synchronized void release(BlobWriter writer) {
        writers.values().remove(writer);
    }

    /** Throws unless the reserve stays free with these blobs and those that are being written. */
    public synchronized void requireSpace(List<Blob> blobs) throws IOException {
        createDirectories();
        long bytes = writers.values().stream().mapToLong(BlobWriter::remaining).sum();
        for (var blob : blobs) {
            if (!writers.containsKey(blob.getDigest())) {
                bytes += Math.max(
                        0,
                        blob.getSize()
                                - file(partial, blob.getDigest()).toFile().length());
            }
        }
        long free = freeBytes.getAsLong();
        if (bytes > free - reserveBytes) {
            throw new BlobFailure(
                    BlobFailure.Reason.NO_SPACE,
                    "no space for " + SizeText.of(bytes) + ": the disk has " + SizeText.of(free) + " free, and "
                            + SizeText.of(reserveBytes) + " must stay free");
        }
    }

    private void createDirectories() throws IOException {
        var ownerOnly = AtomicFiles.mode("rwx------");
        Files.createDirectories(partial, ownerOnly);
        if (!exists()) {
            Files.createDirectories(complete, ownerOnly);
            AtomicFiles.sync(complete.resolve(".."));
            AtomicFiles.sync(complete.resolve("../.."));
        }
    }

    /** Removes a blob, and a part of it that nobody is writing. */
    public synchronized void remove(String digest) throws IOException {
        if (isDigest(digest)) {
            Files.deleteIfExists(file(complete, digest));
            if (!writers.containsKey(digest)) {
                Files.deleteIfExists(file(partial, digest));
            }
        }
    }

    /** Removes the blobs and parts that were last written before a time, except the digests to keep. */
    public synchronized void sweep(Instant before, Predicate<String> keep) throws IOException {
        for (var directory :
                Stream.of(complete, partial).filter(Files::isDirectory).toList()) {
            try (var files = Files.newDirectoryStream(directory)) {
                for (var file : files) {
                    var digest = SHA256 + file.getFileName();
                    if (!keep.test(digest)
                            && !writers.containsKey(digest)
                            && Files.getLastModifiedTime(file).toInstant().isBefore(before)) {
                        Files.delete(file);
                    }
                }
            }
        }
    }

    private static Path file(Path directory, String digest) {
        return directory.resolve(digest.substring(SHA256.length()));
    }
}
