package dev.muster.worker.image.archive;

import dev.muster.host.AtomicFiles;
import dev.muster.host.SizeText;
import dev.muster.oci.ArchiveReader;
import dev.muster.tar.Compression;
import dev.muster.tar.TarFailure;
import dev.muster.tar.TarFile;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageFailure.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** An archive that a client has sent. It is kept uncompressed on disk until it is closed. */
public final class Upload implements AutoCloseable {

    private static final String PREFIX = "upload-";

    /** The disk space that stays free for containers. */
    private static final long RESERVE_BYTES = 512L << 20;

    /** The free space is checked each time this many bytes were written. */
    private static final long CHECK_BYTES = 16L << 20;

    private final Path file;

    private Upload(Path file) {
        this.file = file;
    }

    /** Deletes the incomplete uploads of an earlier process. */
    public static void clear(Path directory) {
        try {
            AtomicFiles.createDirectories(directory);
            try (DirectoryStream<Path> left = Files.newDirectoryStream(directory, PREFIX + "*")) {
                for (Path each : left) {
                    Files.delete(each);
                }
            }
        } catch (IOException e) {
            System.getLogger(Upload.class.getName())
                    .log(System.Logger.Level.WARNING, "uploads remain in {0}: delete them. {1}", directory, e);
        }
    }

    /**
     * Reads the whole upload.
     *
     * @throws IOException if the client disconnects or the disk fails
     */
    public static Upload receive(InputStream sent, Path directory) throws IOException {
        Upload upload = new Upload(Files.createTempFile(directory, PREFIX, ".tar"));
        try (OutputStream out = Files.newOutputStream(upload.file);
                InputStream in = Compression.uncompressed(sent)) {
            byte[] buffer = new byte[1 << 16];
            long unchecked = CHECK_BYTES;
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                unchecked += count;
                if (unchecked >= CHECK_BYTES) {
                    checkDisk(directory);
                    unchecked = 0;
                }
                out.write(buffer, 0, count);
            }
            return upload;
        } catch (TarFailure e) {
            upload.close();
            throw corrupt(e);
        } catch (IOException | RuntimeException e) {
            upload.close();
            throw e;
        }
    }

    private static void checkDisk(Path directory) throws IOException {
        if (Files.getFileStore(directory).getUsableSpace() < RESERVE_BYTES) {
            throw new ImageFailure(
                    Kind.LOCAL,
                    "the archive does not fit: the disk of " + directory + " has less than "
                            + SizeText.of(RESERVE_BYTES) + " left. Free some space with `muster system prune`");
        }
    }

    public Path file() {
        return file;
    }

    public long size() throws IOException {
        return Files.size(file);
    }

    /** The archive's entries; close them before closing this upload. */
    public TarFile entries() throws IOException {
        try {
            return TarFile.open(file, ArchiveReader.MAX_FILES);
        } catch (TarFailure e) {
            throw corrupt(e);
        }
    }

    public static ImageFailure corrupt(TarFailure failure) {
        return new ImageFailure(Kind.CORRUPT, String.valueOf(failure.getMessage()), failure);
    }

    @Override
    public void close() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            System.getLogger(Upload.class.getName())
                    .log(System.Logger.Level.WARNING, "{0} stays: delete it. {1}", file, e);
        }
    }
}
