package dev.muster.manager.image.shared;

import dev.muster.api.Blob;
import dev.muster.api.Digests;
import dev.muster.blob.BlobFailure;
import dev.muster.host.SizeText;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Objects;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;

/**
 * Verifies a layer's diff id while its file grows. Other images find the layer by this id, so the sender's word is not
 * enough. Inflates on a thread of its own; one other thread calls it.
 */
final class LayerCheck implements AutoCloseable {
    static final String NO_ZSTD = "a layer with zstd must be sent with gzip, as a current `muster image share` does";

    /** How far the file may be ahead, so that the last part is answered as soon as the others. */
    private static final long MAX_AHEAD_BYTES = 16 << 20;

    /** Limits the input that gives no output: the library keeps a gzip header in memory. */
    private static final int MAX_HEADER_BYTES = 1 << 20;

    private static final int BUFFER_BYTES = 1 << 16;

    private final Blob layer;
    private final long maxUnpackedBytes;
    private final FileChannel file;
    private final Thread thread;
    private long positionAtOutput;

    // Guarded by this.
    private long written;
    private long position;
    private boolean done;
    private String problem = "";

    LayerCheck(Blob layer, Path path, long maxUnpackedBytes) throws IOException {
        this.layer = layer;
        this.maxUnpackedBytes = maxUnpackedBytes;
        this.file = FileChannel.open(path);
        this.thread = Thread.ofPlatform().daemon().name("layer-check").start(this::run);
    }

    /** Says how long the file is now, and throws if the layer is wrong. For the whole layer, waits for the result. */
    synchronized void advance(long length) throws BlobFailure, InterruptedException {
        written = length;
        notifyAll();
        while (!done && (written == layer.getSize() || written - position > MAX_AHEAD_BYTES)) {
            wait();
        }
        if (!problem.isEmpty()) {
            throw new BlobFailure(BlobFailure.Reason.DAMAGED, "layer " + layer.getDigest() + " is refused: " + problem);
        }
    }

    private void run() {
        var result = "it could not be checked";
        try (var in = new BufferedInputStream(new GrowingFile(), BUFFER_BYTES)) {
            result = problemOf(in);
        } catch (IOException | IllegalArgumentException e) {
            result = "it is damaged: " + Objects.requireNonNullElse(e.getMessage(), "it is truncated");
        } finally {
            synchronized (this) {
                problem = result;
                done = true;
                notifyAll();
            }
        }
    }

    private String problemOf(InputStream in) throws IOException {
        in.mark(4);
        var magic = HexFormat.of().formatHex(in.readNBytes(4));
        in.reset();
        if (magic.equals("28b52ffd")) {
            return NO_ZSTD;
        }
        var diffId = layer.getDigest();
        if (magic.startsWith("1f8b")) {
            var hash = Digests.sha256();
            var buffer = new byte[BUFFER_BYTES];
            long size = 0;
            // Like containerd, and unlike the JDK's stream, this one refuses bytes after the end.
            try (var tar = GzipCompressorInputStream.builder()
                    .setInputStream(in)
                    .setDecompressConcatenated(true)
                    .get()) {
                for (int count = tar.read(buffer); count >= 0; count = tar.read(buffer)) {
                    hash.update(buffer, 0, count);
                    positionAtOutput = position;
                    size += count;
                    if (size > maxUnpackedBytes) {
                        return "unpacked, it is larger than " + SizeText.of(maxUnpackedBytes);
                    }
                }
            }
            diffId = Digests.of(hash);
        }
        return diffId.equals(layer.getDiffId())
                ? ""
                : "its content has the digest " + diffId + ", but the image's configuration says " + layer.getDiffId();
    }

    private synchronized int readWritten(ByteBuffer to) throws IOException, InterruptedException {
        if (position == layer.getSize()) {
            return -1;
        }
        if (position - positionAtOutput > MAX_HEADER_BYTES) {
            throw new IOException("its gzip header is too long");
        }
        while (position >= written) {
            wait();
        }
        int count = file.read(to, position);
        position += Math.max(0, count);
        notifyAll();
        return count;
    }

    private final class GrowingFile extends InputStream {
        @Override
        public int read() throws IOException {
            var one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            try {
                return readWritten(ByteBuffer.wrap(bytes, offset, length));
            } catch (InterruptedException _) {
                throw new InterruptedIOException("the upload has ended");
            }
        }
    }

    @Override
    public void close() throws IOException {
        thread.interrupt();
        file.close();
    }
}
