package dev.muster.manager.consensus.raft;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.ExtensionRegistryLite;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import dev.muster.api.Digests;
import dev.muster.api.Sealed;
import dev.muster.api.SnapshotHeader;
import dev.muster.api.SnapshotTrailer;
import dev.muster.api.StoredObject;
import dev.muster.host.AtomicFiles;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStateLoader;
import dev.muster.manager.state.UnreadableLogException;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot on disk: a header that says which state it is, the state's objects in sealed blocks, and a sealed trailer
 * with their number and the digest of all that is before it. Each record is its length (4 bytes) and its bytes. A block
 * opens only in its place in its file. Written and read as a stream, with only a few blocks in memory.
 */
final class SnapshotFile {
    static final int FORMAT = 1;

    /** Large enough that sealing costs little per object, small enough to hold a few in memory. */
    private static final int BLOCK_BYTES = 256 * 1024;

    /** A block holds one object at least, and no object is larger than an entry. */
    private static final int MAX_RECORD_BYTES = 64 * 1024 * 1024;

    private static final int STREAM_BUFFER = 64 * 1024;
    private static final long TRAILER_NUMBER = -1;

    private SnapshotFile() {}

    /** A state and its position in the log. */
    record Loaded(ClusterState state, long term, long index) {}

    /** What is wrong with a file. The message is the rest of a sentence that begins with the file's name. */
    static final class InvalidFileException extends IOException {
        private final boolean otherFormat;

        InvalidFileException(String damage, @Nullable Throwable cause) {
            super(" is damaged: " + damage, cause);
            this.otherFormat = false;
        }

        InvalidFileException(int format, int known) {
            super(" has format " + format + ", this manager reads " + known + ": run a newer version");
            this.otherFormat = true;
        }

        RuntimeException named(String name) {
            var message = name + getMessage();
            return otherFormat ? new UnreadableLogException(message) : new RaftException(message, getCause());
        }
    }

    /** The approximate size of a state's file, rounded up: blocks, seals and lengths add a thousandth. */
    static long bytes(ClusterState state) {
        var sum = new LongAdder();
        ClusterStateLoader.write(state, object -> sum.add(object.getSerializedSize() + Integer.BYTES));
        return sum.sum() + sum.sum() / 256 + STREAM_BUFFER;
    }

    /**
     * Writes the state to a new file; it is on the disk when this returns.
     *
     * @param cancelled asked between blocks: if true, writing ends with an exception
     */
    static void write(Path file, ClusterState state, long term, long index, Sealer sealer, BooleanSupplier cancelled)
            throws IOException {
        try (var channel = AtomicFiles.create(file)) {
            write(Channels.newOutputStream(channel), state, TermIndex.valueOf(term, index), sealer, cancelled);
            channel.force(true);
        }
    }

    /** Writes the state to a stream, which stays open. */
    static void write(OutputStream to, ClusterState state, TermIndex at, Sealer sealer, BooleanSupplier cancelled)
            throws IOException {
        var digest = Digests.sha256();
        var out = new DataOutputStream(new DigestOutputStream(new BufferedOutputStream(to, STREAM_BUFFER), digest));
        var header = SnapshotHeader.newBuilder()
                .setFormat(FORMAT)
                .setTerm(at.getTerm())
                .setIndex(at.getIndex())
                .setVersionCounter(state.version())
                .setFeatureLevel(state.featureLevel())
                .setEpoch(state.epoch())
                .build()
                .toByteArray();
        writeRecord(out, header);
        var blocks = new BlockWriter(out, sealer, header, cancelled);
        try {
            ClusterStateLoader.write(state, blocks::add);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        blocks.flush();
        out.flush();
        var trailer = SnapshotTrailer.newBuilder()
                .setObjects(blocks.objects)
                .setSha256(UnsafeByteOperations.unsafeWrap(digest.digest()))
                .build();
        writeRecord(
                out,
                sealer.seal(trailer.toByteArray(), place(header, TRAILER_NUMBER))
                        .toByteArray());
        out.flush();
    }

    /**
     * Reads a snapshot whole.
     *
     * @param known a state whose objects are used again where they are the same
     * @throws RaftException if it is damaged, or sealed with a key that is not here
     */
    static Loaded read(Path file, Sealer sealer, ClusterState known) throws IOException {
        try (var in = new BufferedInputStream(Files.newInputStream(file), STREAM_BUFFER)) {
            return read(in, Files.size(file), sealer, new ClusterStateLoader(known));
        } catch (InvalidFileException e) {
            throw e.named("snapshot " + file);
        }
    }

    /**
     * Reads a snapshot from a stream's current position to its end.
     *
     * @param size the bytes left in the stream
     * @param loader an unused loader
     */
    static Loaded read(InputStream from, long size, Sealer sealer, ClusterStateLoader loader) throws IOException {
        var digest = Digests.sha256();
        try {
            var in = new DataInputStream(new DigestInputStream(from, digest));
            var headerBytes = readRecord(in);
            long position = recordBytes(headerBytes);
            var header = SnapshotHeader.parseFrom(headerBytes);
            if (header.getFormat() != FORMAT) {
                throw new InvalidFileException(header.getFormat(), FORMAT);
            }
            long objects = 0;
            byte[] digestBefore = digest(digest);
            var record = readRecord(in);
            // The last record of the file is the trailer.
            for (long number = 0; (position += recordBytes(record)) < size; number++) {
                var block =
                        CodedInputStream.newInstance(sealer.open(Sealed.parseFrom(record), place(headerBytes, number)));
                while (!block.isAtEnd()) {
                    loader.add(block.readMessage(StoredObject.parser(), ExtensionRegistryLite.getEmptyRegistry()));
                    objects++;
                }
                digestBefore = digest(digest);
                record = readRecord(in);
            }
            var trailer = SnapshotTrailer.parseFrom(
                    sealer.open(Sealed.parseFrom(record), place(headerBytes, TRAILER_NUMBER)));
            if (trailer.getObjects() != objects
                    || !MessageDigest.isEqual(trailer.getSha256().toByteArray(), digestBefore)) {
                throw new InvalidFileException("its digest does not match its content", null);
            }
            return new Loaded(loader.load(header.getVersionCounter()), header.getTerm(), header.getIndex());
        } catch (InvalidProtocolBufferException e) {
            throw new InvalidFileException("a record of it cannot be read", e);
        } catch (EOFException e) {
            throw new InvalidFileException("it is truncated", e);
        }
    }

    /** Fills blocks with objects and seals each when it is full. */
    private static final class BlockWriter {
        private final DataOutputStream out;
        private final Sealer sealer;
        private final byte[] header;
        private final BooleanSupplier cancelled;
        private final ByteArrayOutputStream block = new ByteArrayOutputStream(BLOCK_BYTES + STREAM_BUFFER);
        private final CodedOutputStream coded = CodedOutputStream.newInstance(block);
        private long number;
        private long objects;

        BlockWriter(DataOutputStream out, Sealer sealer, byte[] header, BooleanSupplier cancelled) {
            this.out = out;
            this.sealer = sealer;
            this.header = header;
            this.cancelled = cancelled;
            // The same bytes on every manager: maps in key order.
            coded.useDeterministicSerialization();
        }

        void add(StoredObject object) {
            try {
                coded.writeMessageNoTag(object);
                coded.flush();
                objects++;
                if (block.size() >= BLOCK_BYTES) {
                    flush();
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        void flush() throws IOException {
            if (cancelled.getAsBoolean()) {
                throw new IOException("the snapshot was cancelled");
            }
            if (block.size() > 0) {
                writeRecord(
                        out,
                        sealer.seal(block.toByteArray(), place(header, number)).toByteArray());
                number++;
                block.reset();
            }
        }
    }

    static void writeRecord(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    static byte[] readRecord(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > MAX_RECORD_BYTES) {
            throw new RaftException("the snapshot is damaged: a record of " + length + " bytes");
        }
        var bytes = new byte[length];
        in.readFully(bytes);
        return bytes;
    }

    static long recordBytes(byte[] bytes) {
        return (long) Integer.BYTES + bytes.length;
    }

    private static byte[] place(byte[] header, long number) {
        return ByteBuffer.allocate(header.length + Long.BYTES)
                .put(header)
                .putLong(number)
                .array();
    }

    /** The digest so far; the running digest can still be updated. */
    private static byte[] digest(MessageDigest digest) {
        try {
            return ((MessageDigest) digest.clone()).digest();
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("SHA-256 of this Java cannot be copied", e);
        }
    }
}
