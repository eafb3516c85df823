package dev.muster.http;

import dev.muster.host.StateLock;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Bytes on their way from the event loop to one reading thread. The reader asks for more only when it has consumed the
 * previous bytes, so that a slow reader holds back the client instead of filling memory: at most one socket read is
 * waiting here.
 */
final class InboundBytes extends InputStream {
    private final Runnable demand;
    private final StateLock lock = new StateLock();
    private final ArrayDeque<ByteBuf> chunks = new ArrayDeque<>();
    private boolean demanded;
    private boolean ended;
    private @Nullable IOException failure;

    /** @param demand asks the event loop for another socket read */
    InboundBytes(Runnable demand) {
        this.demand = demand;
    }

    /** Event loop: takes over the reference. */
    void offer(ByteBuf bytes) {
        try (var _ = lock.hold()) {
            demanded = false;
            if (ended || failure != null) {
                bytes.release();
                return;
            }
            chunks.add(bytes);
            lock.signalAll();
        }
    }

    /** Event loop: a socket read brought nothing for this stream, though more was asked for. */
    boolean wantsMore() {
        return lock.read(() -> demanded && !ended && failure == null);
    }

    /** Event loop: the sender is done. */
    void end() {
        lock.update(() -> ended = true);
    }

    /** Event loop: the connection broke. */
    void fail(IOException cause) {
        try (var _ = lock.hold()) {
            if (!ended && failure == null) {
                failure = cause;
            }
            lock.signalAll();
        }
    }

    boolean ended() {
        return lock.read(() -> ended);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        try (var _ = lock.hold()) {
            while (chunks.isEmpty()) {
                if (ended) {
                    return -1;
                }
                if (failure != null) {
                    throw new IOException(failure.getMessage(), failure);
                }
                if (!demanded) {
                    demanded = true;
                    demand.run();
                }
                lock.awaitSignal();
            }
            ByteBuf first = chunks.getFirst();
            int count = Math.min(length, first.readableBytes());
            first.readBytes(target, offset, count);
            if (!first.isReadable()) {
                chunks.removeFirst().release();
            }
            return count;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while reading from the client", e);
        }
    }

    /** Drops the unread bytes, and all bytes that arrive later. */
    @Override
    public void close() {
        try (var _ = lock.hold()) {
            chunks.forEach(ByteBuf::release);
            chunks.clear();
            ended = true;
            lock.signalAll();
        }
    }
}
