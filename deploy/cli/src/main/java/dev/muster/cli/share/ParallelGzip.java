package dev.muster.cli.share;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.LongConsumer;
import java.util.zip.CRC32;
import java.util.zip.Deflater;

/**
 * Writes gzip (RFC 1952) on several processors. Blocks of a fixed size are compressed on their own, so the bytes do not
 * depend on the number of processors, and an upload can be resumed by a later command.
 */
final class ParallelGzip {

    private static final int BLOCK_BYTES = 1 << 20;

    /** Sixteen are faster than most networks, and their blocks fit the command's small heap. */
    private static final int MAX_THREADS = 16;

    private static final int SAMPLES = 64;
    private static final int SAMPLE_BYTES = 8 << 10;

    /** Without a time or a name. */
    private static final byte[] HEADER = {0x1f, (byte) 0x8b, 8, 0, 0, 0, 0, 0, 0, (byte) 0xff};

    private static final byte[] EMPTY_LAST_BLOCK = {3, 0};

    private ParallelGzip() {}

    /** Whether samples from all over the stream shrink by a tenth. */
    static boolean shrinks(InputStream in, long size) throws IOException {
        var samples = new ByteArrayOutputStream();
        for (int i = 0; i < SAMPLES; i++) {
            samples.writeBytes(in.readNBytes(SAMPLE_BYTES));
            in.skipNBytes(Math.max(0, size / SAMPLES - SAMPLE_BYTES));
        }
        return deflate(samples.toByteArray()).length < samples.size() * 0.9;
    }

    /** Compresses the stream, and tells {@code progress} how many bytes it has read so far. */
    static void compress(InputStream in, OutputStream out, LongConsumer progress) throws IOException {
        int threads = Math.min(MAX_THREADS, Runtime.getRuntime().availableProcessors());
        var checksum = new CRC32();
        long size = 0;
        out.write(HEADER);
        try (var pool = Executors.newFixedThreadPool(threads)) {
            var pending = new ArrayDeque<CompletableFuture<byte[]>>();
            for (byte[] next = block(in); next.length > 0; next = block(in)) {
                byte[] block = next;
                pending.add(CompletableFuture.supplyAsync(() -> deflate(block), pool));
                checksum.update(block);
                size += block.length;
                progress.accept(size);
                if (pending.size() > threads) {
                    out.write(pending.remove().join());
                }
            }
            for (var block : pending) {
                out.write(block.join());
            }
        }
        out.write(EMPTY_LAST_BLOCK);
        out.write(ByteBuffer.allocate(8)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt((int) checksum.getValue())
                .putInt((int) size)
                .array());
    }

    private static byte[] block(InputStream in) throws IOException {
        byte[] block = new byte[BLOCK_BYTES];
        int length = in.readNBytes(block, 0, block.length);
        return length == block.length ? block : Arrays.copyOf(block, length);
    }

    /** The result ends on a byte's boundary, so that the next block can follow. */
    private static byte[] deflate(byte[] block) {
        try (var deflater = new Deflater(Deflater.BEST_SPEED, true)) {
            deflater.setInput(block);
            var out = new ByteArrayOutputStream(block.length / 2);
            byte[] buffer = new byte[64 << 10];
            int length;
            do {
                length = deflater.deflate(buffer, 0, buffer.length, Deflater.SYNC_FLUSH);
                out.write(buffer, 0, length);
            } while (length == buffer.length);
            return out.toByteArray();
        }
    }
}
