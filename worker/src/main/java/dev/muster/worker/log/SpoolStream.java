package dev.muster.worker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Arrays;
import java.util.function.ObjIntConsumer;

/**
 * One stream of one container, read from the segments that the spool script writes, and split into lines. Not thread
 * safe. The position is that of the first byte not yet passed on as part of a line, so resuming there neither loses nor
 * repeats anything.
 */
final class SpoolStream {

    /** Longer lines are split, as in Docker. */
    static final int LINE_LIMIT_BYTES = 16 << 10;

    private static final long NONE = -1;
    private static final int BUFFER_BYTES = 64 << 10;

    /** Receives lines with their newline. Parts of long lines, and an unterminated last line, have none. */
    @FunctionalInterface
    interface Lines {
        void line(byte[] bytes, int from, int to, Instant written) throws IOException;
    }

    /** Is notified when output of the container was dropped from the spool before it could be read. */
    @FunctionalInterface
    interface Gap {
        void lost() throws IOException;
    }

    private final Path directory;
    private final String name;
    private long segment;
    private long offset;
    private final byte[] pending = new byte[LINE_LIMIT_BYTES];
    private int pendingLength;
    private long readSegment;
    private long readOffset;
    private boolean missing;
    private boolean ended;

    /** @param name "out" or "err" */
    SpoolStream(Path directory, String name, long segment, long offset) {
        this.directory = directory;
        this.name = name;
        this.segment = segment;
        this.offset = offset;
        this.readSegment = segment;
        this.readOffset = offset;
    }

    long segment() {
        return segment;
    }

    long offset() {
        return offset;
    }

    /** Whether the stream has ended and all of it was passed on. */
    boolean ended() {
        return ended;
    }

    /**
     * Passes on the available output, up to about {@code budgetBytes}.
     *
     * @param raw gets each piece as it is read, with its length
     * @return true if there may be more immediately
     */
    boolean pump(int budgetBytes, Lines lines, Gap gap, ObjIntConsumer<byte[]> raw) throws IOException {
        int left = budgetBytes;
        while (left > 0 && !ended) {
            // The order matters: once the next segment or the end mark exists, the current segment no longer grows.
            boolean endMarked = Files.exists(directory.resolve(name + ".end"));
            long next = nextSegment();
            byte[] buffer = read(Math.min(BUFFER_BYTES, budgetBytes));
            int count = buffer.length;
            if (count > 0) {
                raw.accept(buffer, count);
                cut(buffer, count, lines);
                left -= count;
            } else if (next != NONE) {
                if (readSegment != 0 && (next != readSegment + 1 || missing)) {
                    breakLine(lines);
                    gap.lost();
                }
                missing = false;
                readSegment = next;
                readOffset = 0;
                if (pendingLength == 0) {
                    segment = next;
                    offset = 0;
                }
            } else {
                if (endMarked) {
                    finish(lines);
                }
                return false;
            }
        }
        return !ended;
    }

    /** The lowest segment number above the current one. The current segment may itself have been dropped. */
    private long nextSegment() throws IOException {
        if (readSegment != 0 && Files.exists(path(readSegment + 1))) {
            return readSegment + 1;
        }
        long lowest = NONE;
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, name + ".1*")) {
            for (Path file : files) {
                String text = file.getFileName().toString();
                long number = Long.parseLong(text.substring(name.length() + 1));
                if (number > readSegment && (lowest == NONE || number < lowest)) {
                    lowest = number;
                }
            }
        }
        return lowest;
    }

    private Path path(long number) {
        return directory.resolve(name + "." + number);
    }

    /** The next bytes of the segment. Most calls find none, so the buffer is only as large as needed. */
    private byte[] read(int maxBytes) throws IOException {
        if (readSegment == 0) {
            return new byte[0];
        }
        try (FileChannel channel = FileChannel.open(path(readSegment), StandardOpenOption.READ)) {
            var buffer = ByteBuffer.allocate(Math.clamp(channel.size() - readOffset, 0, maxBytes));
            readOffset += Math.max(0, channel.read(buffer, readOffset));
            return buffer.hasRemaining() ? Arrays.copyOf(buffer.array(), buffer.position()) : buffer.array();
        } catch (NoSuchFileException e) {
            // This class removes a segment only when the position is past it, so the script must have dropped it.
            missing = true;
            return new byte[0];
        }
    }

    /** The segment's modification time, which is when its last lines were written. For live output, that is now. */
    private Instant written() throws IOException {
        try {
            return Files.getLastModifiedTime(path(readSegment)).toInstant();
        } catch (NoSuchFileException e) {
            return Instant.MAX;
        }
    }

    private void cut(byte[] buffer, int count, Lines lines) throws IOException {
        Instant written = written();
        int from = 0;
        while (true) {
            int last = Math.min(count, from + LINE_LIMIT_BYTES - pendingLength - 1);
            int at = from;
            while (at < last && buffer[at] != '\n') {
                at++;
            }
            if (at == count) {
                break;
            }
            int to = at + 1;
            emit(buffer, from, to, lines, written);
            from = to;
            segment = readSegment;
            offset = readOffset - (count - from);
        }
        System.arraycopy(buffer, from, pending, pendingLength, count - from);
        pendingLength += count - from;
    }

    private void emit(byte[] buffer, int from, int to, Lines lines, Instant written) throws IOException {
        if (pendingLength == 0) {
            lines.line(buffer, from, to, written);
            return;
        }
        byte[] whole = Arrays.copyOf(pending, pendingLength + to - from);
        System.arraycopy(buffer, from, whole, pendingLength, to - from);
        pendingLength = 0;
        lines.line(whole, 0, whole.length, written);
    }

    private void breakLine(Lines lines) throws IOException {
        if (pendingLength > 0) {
            emit(pending, 0, 0, lines, Instant.MAX);
        }
    }

    private void finish(Lines lines) throws IOException {
        breakLine(lines);
        segment = readSegment;
        offset = readOffset;
        ended = true;
    }

    /** Removes the segments before the position. Call it after the position has been saved. */
    void free() throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, name + ".1*")) {
            for (Path file : files) {
                long number = Long.parseLong(file.getFileName().toString().substring(name.length() + 1));
                if (number < segment || ended) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }
}
