package dev.muster.worker.journal;

import dev.muster.host.AtomicFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32C;

/**
 * A file that is replaced atomically: a temporary file is written and then renamed. The content is old or new, never a
 * mixture. A checksum detects disk corruption. Mode 0600. One writer at a time.
 */
record CheckedFile(Path file) {
    /** "MJ" and the format's number. */
    private static final int MAGIC = 0x4d4a0002;

    /** The header: magic number, checksum and content length. */
    private static final int HEADER_BYTES = 12;

    /** The kernel writes this much in one step, even if the process is killed. */
    private static final int PAGE_BYTES = 4096;

    private static final FileAttribute<?> FOR_ROOT = AtomicFiles.mode("rw-------");

    /** Empty if there is no such file. */
    Optional<byte[]> read() {
        byte[] all;
        try {
            all = Files.readAllBytes(file);
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new JournalFailure("could not read " + file + ": " + e.getMessage(), e);
        }
        var buffer = ByteBuffer.wrap(all);
        if (all.length < HEADER_BYTES || buffer.getInt() != MAGIC) {
            throw new JournalFailure(file + " is not a journal file of this version");
        }
        int expected = buffer.getInt();
        int length = buffer.getInt();
        if (length < 0 || length > buffer.remaining()) {
            throw new JournalFailure(file + " is damaged: it is truncated");
        }
        var content = new byte[length];
        buffer.get(content);
        if (checksum(content) != expected) {
            throw new JournalFailure(file + " is damaged: its checksum does not match");
        }
        return Optional.of(content);
    }

    /** Replaces the content; on return it survives a loss of power. */
    void replace(byte[] content) {
        try {
            AtomicFiles.replace(file, withHeader(content));
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /**
     * Replaces the content; on return it survives the end of this process. Content that fits a page is overwritten in
     * place: on file systems without a journal, creating a file gets slower the more files were deleted recently.
     */
    void overwrite(byte[] content) {
        var whole = ByteBuffer.wrap(withHeader(content));
        try {
            if (whole.remaining() > PAGE_BYTES) {
                AtomicFiles.replaceWithoutSync(file, whole.array());
                return;
            }
            try (var channel =
                    FileChannel.open(file, Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE), FOR_ROOT)) {
                while (whole.hasRemaining()) {
                    channel.write(whole);
                }
            }
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private static byte[] withHeader(byte[] content) {
        return ByteBuffer.allocate(HEADER_BYTES + content.length)
                .putInt(MAGIC)
                .putInt(checksum(content))
                .putInt(content.length)
                .put(content)
                .array();
    }

    private JournalFailure failure(IOException e) {
        return new JournalFailure("could not write " + file + ": " + e.getMessage(), e);
    }

    void delete() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new JournalFailure("could not delete " + file + ": " + e.getMessage(), e);
        }
    }

    private static int checksum(byte[] content) {
        var crc = new CRC32C();
        crc.update(content);
        return (int) crc.getValue();
    }
}
