package dev.muster.blob;

import dev.muster.api.Blob;
import dev.muster.api.Digests;
import dev.muster.host.AtomicFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Writes one blob of a {@link BlobStore}. Closing it early keeps the part for the next writer. One thread at a time writes; any may wait. */
public final class BlobWriter implements AutoCloseable {
    /** Others fill the disk too, so the free space is checked again after so many bytes. */
    private static final long SPACE_CHECK_BYTES = 4 << 20;

    private final Blob blob;
    private final Path part;
    private final Path target;
    private final BlobStore store;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final FileChannel file;
    private final MessageDigest hash = Digests.sha256();
    private long hashed;
    private volatile long offset;

    BlobWriter(Blob blob, Path part, Path target, BlobStore store) throws IOException {
        this.blob = blob;
        this.part = part;
        this.target = target;
        this.store = store;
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
        if (offset / SPACE_CHECK_BYTES != (offset + bytes.remaining()) / SPACE_CHECK_BYTES) {
            try {
                store.requireSpace(List.of());
            } catch (BlobFailure e) {
                discard();
                throw e;
            }
        }
        hashEarlierPart();
        hash.update(bytes.duplicate());
        while (bytes.hasRemaining()) {
            hashed += file.write(bytes, hashed);
        }
        synchronized (this) {
            offset = hashed;
            notifyAll();
        }
    }

    /** Waits until more than so many bytes are there, or the writer is closed. Returns how many are there. */
    public synchronized long awaitMoreThan(long bytes) throws InterruptedException {
        while (offset <= bytes && closed.getCount() > 0) {
            wait();
        }
        return offset;
    }

    /** Checks the blob and gives it its name, which survives a power failure. */
    public void commit() throws IOException {
        hashEarlierPart();
        var digest = Digests.of(hash);
        if (remaining() > 0 || !digest.equals(blob.getDigest())) {
            throw damaged("its " + offset + " bytes have the digest " + digest);
        }
        file.force(true);
        AtomicFiles.move(part, target);
    }

    /** The file that grows, until the commit. */
    public Path part() {
        return part;
    }

    void awaitClose(Duration timeout) throws InterruptedException {
        var _ = closed.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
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
                throw damaged("its file was truncated");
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
            store.release(this);
            synchronized (this) {
                closed.countDown();
                notifyAll();
            }
        }
    }
}
