package dev.muster.worker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32;

/**
 * How far one container's spool has been read, and how long its log was then. Together they let a restart resume
 * exactly. The position is saved after the log is written and before the spool is freed. On restart, the log is
 * truncated to it and the spool is read from it.
 */
record LogPosition(
        long generation,
        long length,
        long outSegment,
        long outOffset,
        long errSegment,
        long errOffset,
        long lastStampNanos) {

    private static final int FIELDS = 7;
    private static final int SLOT_BYTES = 128;

    static final LogPosition START = new LogPosition(1, 0, 0, 0, 0, 0, 0);

    /**
     * Two slots, written in turn, each with a sequence number and a checksum, so one of them is always intact. Not
     * thread safe. No fsync: the position must survive the end of this process, but not a crash of the machine, which
     * also ends the containers.
     */
    static final class Store implements AutoCloseable {
        private final FileChannel channel;
        private long sequence;

        Store(Path file) throws IOException {
            channel = FileChannel.open(
                    file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        }

        LogPosition load() throws IOException {
            LogPosition best = START;
            for (int slot = 0; slot < 2; slot++) {
                ByteBuffer bytes = ByteBuffer.allocate(SLOT_BYTES);
                channel.read(bytes, (long) slot * SLOT_BYTES);
                bytes.clear();
                long number = bytes.getLong();
                LogPosition read = new LogPosition(
                        bytes.getLong(),
                        bytes.getLong(),
                        bytes.getLong(),
                        bytes.getLong(),
                        bytes.getLong(),
                        bytes.getLong(),
                        bytes.getLong());
                if (number > sequence && checksum(bytes) == bytes.getLong()) {
                    best = read;
                    sequence = number;
                }
            }
            return best;
        }

        void save(LogPosition position) throws IOException {
            sequence++;
            ByteBuffer bytes = ByteBuffer.allocate(SLOT_BYTES);
            bytes.putLong(sequence);
            bytes.putLong(position.generation());
            bytes.putLong(position.length());
            bytes.putLong(position.outSegment());
            bytes.putLong(position.outOffset());
            bytes.putLong(position.errSegment());
            bytes.putLong(position.errOffset());
            bytes.putLong(position.lastStampNanos());
            bytes.putLong(checksum(bytes));
            bytes.clear();
            channel.write(bytes, (sequence & 1) * SLOT_BYTES);
        }

        @SuppressWarnings("ByteBufferBackingArray") // made by allocate
        private static long checksum(ByteBuffer bytes) {
            CRC32 crc = new CRC32();
            crc.update(bytes.array(), 0, (1 + FIELDS) * Long.BYTES);
            return crc.getValue() + 1; // never 0, which is what an empty slot holds
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
