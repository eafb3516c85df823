package dev.muster.blob;

import dev.muster.api.Blob;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.function.Consumer;

/** Writes one blob of a {@link BlobStore}. Closing it early keeps the part for the next writer. One thread at a time. */
public final class BlobWriter implements AutoCloseable {
    private final Blob blob;
    private final Path part;
    private final Path target;
    private final Consumer<BlobWriter> onClose;
    private final FileChannel file;
    private final MessageDigest hash;
    private long hashed;
    private volatile long offset;

    BlobWriter(Blob blob, Path part, Path target, Consumer<BlobWriter> onClose) throws IOException {
        this.blob = blob;
        this.part = part;
        this.target = target;
        this.onClose = onClose;
        try {
            this.hash = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
        this.file =
                FileChannel.open(part, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        this.offset = file.truncate(blob.getSize()).size();
    }

    public Blob blob() {
        return blob;
    }

    /** How many bytes are there. */
    public long offset() {
        return offset;
    }

    public long remaining() {
        return blob.getSize() - offset;
    }

    public void append(ByteBuffer bytes) throws IOException {
        if (bytes.remaining() > remaining()) {
            throw damaged("it is longer than " + blob.getSize() + " bytes");
        }
        hashEarlierPart();
        hash.update(bytes.duplicate());
        while (bytes.hasRemaining()) {
            hashed += file.write(bytes, hashed);
        }
        offset = hashed;
    }

    /**
     * Checks the blob and gives it its name.
     *
     * @param durable whether it must survive a power failure
     */
    public Path commit(boolean durable) throws IOException {
        hashEarlierPart();
        var digest = "sha256:" + HexFormat.of().formatHex(hash.digest());
        if (remaining() > 0 || !digest.equals(blob.getDigest())) {
            throw damaged("its " + offset + " bytes have the digest " + digest);
        }
        if (durable) {
            file.force(true);
        }
        Files.move(part, target, StandardCopyOption.ATOMIC_MOVE);
        if (durable) {
            try (var directory = FileChannel.open(target.resolveSibling("."))) {
                directory.force(true);
            }
        }
        return target;
    }

    /** Removes what was written. */
    public void discard() throws IOException {
        Files.deleteIfExists(part);
    }

    private BlobFailure damaged(String how) throws IOException {
        discard();
        return new BlobFailure(BlobFailure.Reason.DAMAGED, blob.getDigest() + " is damaged: " + how);
    }

    private void hashEarlierPart() throws IOException {
        while (hashed < offset) {
            var buffer = ByteBuffer.allocate(1 << 16);
            if (file.read(buffer, hashed) < 0) {
                throw damaged("its file has become shorter");
            }
            hashed += buffer.flip().remaining();
            hash.update(buffer);
        }
    }

    @Override
    public void close() throws IOException {
        try {
            file.close();
        } finally {
            onClose.accept(this);
        }
    }
}
