package dev.muster.manager.consensus.raft.ratis;

import static java.lang.System.Logger.Level.WARNING;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Cuts off what a crash left half written at the end of the log. Nothing that was acknowledged is cut: an entry is
 * acknowledged after a sync, and what was synced is whole. A damaged entry that is directly followed by an intact one
 * was once intact itself; in that case the repair is refused.
 *
 * <p>Fault of Ratis 3.3.0: it gives up on a last entry whose checksum is wrong, so it never starts again after a kill
 * or a full disk in the middle of a write.
 *
 * <p>It can go when Ratis cuts off a half-written last entry itself, so that
 * {@code RaftNodeTest.startsAfterACrashInTheMiddleOfAWrite} passes without it.
 */
public final class LogTail {
    private static final System.Logger LOG = System.getLogger(LogTail.class.getName());

    /** Ratis' segment: this header, then for each entry its length as a varint, its bytes, and their CRC-32C. */
    private static final byte[] HEADER = "RaftLog1".getBytes(StandardCharsets.US_ASCII);

    private static final int CHECKSUM_BYTES = 4;
    private static final int MAX_VARINT_BYTES = 5;

    private LogTail() {}

    /** Repairs the segment that was being written, if there is one in the directory. */
    public static void repair(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        try (var segments = Files.newDirectoryStream(directory, "log_inprogress_*")) {
            for (var segment : segments) {
                repairSegment(segment);
            }
        }
    }

    private static void repairSegment(Path segment) throws IOException {
        // Read, not mapped: a segment has a few megabytes at most, and a mapping would last until garbage collection.
        var bytes = ByteBuffer.wrap(Files.readAllBytes(segment));
        if (bytes.limit() <= HEADER.length) {
            return;
        }
        int end = endOfWholeEntries(bytes);
        if (onlyZeros(bytes, end)) {
            return;
        }
        int next = endOfEntry(bytes, end, false);
        if (next > 0 && endOfEntry(bytes, next, true) > 0) {
            throw new DamagedLogException(
                    "the log " + segment + " is damaged at byte " + end
                            + ", between intact entries; if other managers are healthy, make this one leave and join"
                            + " again, otherwise restore a backup",
                    null);
        }
        LOG.log(
                WARNING,
                "cut {0} bytes off {1}: they were being written, and not acknowledged, when this manager stopped",
                Integer.toString(bytes.limit() - end),
                segment);
        try (var channel = FileChannel.open(segment, StandardOpenOption.WRITE)) {
            channel.truncate(end);
            channel.force(true);
        }
    }

    /** The bytes of the last whole entry of a segment; empty if it has none. */
    static Optional<ByteBuffer> lastEntry(Path segment) throws IOException {
        var bytes = ByteBuffer.wrap(Files.readAllBytes(segment));
        int at = HEADER.length;
        int last = -1;
        for (int next; (next = endOfEntry(bytes, at, true)) > 0; ) {
            last = at;
            at = next;
        }
        if (last < 0) {
            return Optional.empty();
        }
        while (bytes.get(last++) < 0) {
            // Skip the length before the entry: all of its bytes except the last have the sign bit set.
        }
        return Optional.of(bytes.slice(last, at - CHECKSUM_BYTES - last));
    }

    private static int endOfWholeEntries(ByteBuffer bytes) {
        int at = HEADER.length;
        for (int next; (next = endOfEntry(bytes, at, true)) > 0; ) {
            at = next;
        }
        return at;
    }

    /**
     * Where the entry that begins here ends; -1 if there is none, or if {@code check} is set and its checksum is wrong.
     */
    private static int endOfEntry(ByteBuffer bytes, int at, boolean check) {
        int length = 0;
        int position = at;
        for (int shift = 0; ; shift += 7) {
            if (position >= bytes.limit() || position - at >= MAX_VARINT_BYTES) {
                return -1;
            }
            byte next = bytes.get(position++);
            length |= (next & 0x7f) << shift;
            if (next >= 0) {
                break;
            }
        }
        if (length <= 0 || (long) position + length + CHECKSUM_BYTES > bytes.limit()) {
            return -1;
        }
        int end = position + length;
        if (check) {
            var checksum = new CRC32C();
            checksum.update(bytes.slice(at, end - at));
            if ((int) checksum.getValue() != bytes.getInt(end)) {
                return -1;
            }
        }
        return end + CHECKSUM_BYTES;
    }

    private static boolean onlyZeros(ByteBuffer bytes, int from) {
        for (int at = from; at < bytes.limit(); at++) {
            if (bytes.get(at) != 0) {
                return false;
            }
        }
        return true;
    }
}
