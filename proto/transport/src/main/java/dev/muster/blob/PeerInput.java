package dev.muster.blob;

import dev.muster.api.BlobChunk;
import dev.muster.api.BlobsGrpc;
import dev.muster.api.ReadBlobRequest;
import dev.muster.host.DurationText;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/** A blob as another node sends it, unchecked. {@link EOFException} means that the node lacks it. One thread. */
public final class PeerInput extends InputStream {
    /** A node that sends less than this within the timeout has stalled. */
    private static final int MIN_BYTES = 256 << 10;

    private final BlockingClientCall<?, BlobChunk> call;
    private final Duration timeout;
    private final LongSupplier nanos;
    private ByteBuffer chunk = ByteBuffer.allocate(0);
    private long remaining;
    private long waitedNanos;
    private long received;

    public PeerInput(Channel from, ReadBlobRequest request, long size, Duration timeout, LongSupplier nanos) {
        this.call = BlobsGrpc.newBlockingV2Stub(from).read(request);
        this.remaining = size - request.getOffset();
        this.timeout = timeout;
        this.nanos = nanos;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (remaining <= 0) {
            return -1;
        }
        if (!chunk.hasRemaining()) {
            receive();
        }
        int count = (int) Math.min(remaining, Math.min(length, chunk.remaining()));
        chunk.get(into, offset, count);
        remaining -= count;
        return count;
    }

    private void receive() throws IOException {
        try {
            if (waitedNanos >= timeout.toNanos()) {
                throw new TimeoutException();
            }
            long start = nanos.getAsLong();
            var next = call.read(timeout.toNanos() - waitedNanos, TimeUnit.NANOSECONDS);
            if (next == null || next.getData().isEmpty()) {
                throw new EOFException("its copy is too short");
            }
            chunk = next.getData().asReadOnlyByteBuffer();
            received += chunk.remaining();
            waitedNanos += nanos.getAsLong() - start;
            if (received >= MIN_BYTES) {
                received = 0;
                waitedNanos = 0;
            }
        } catch (TimeoutException e) {
            throw new IOException("it has stalled for " + DurationText.exact(timeout), e);
        } catch (StatusException e) {
            var reason = String.valueOf(
                    e.getCause() == null
                            ? e.getStatus().getDescription()
                            : e.getCause().getMessage());
            throw e.getStatus().getCode() == Status.Code.NOT_FOUND
                    ? new EOFException(reason)
                    : new IOException(reason, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the download was interrupted", e);
        }
    }

    @Override
    public void close() {
        call.cancel("the reader has finished", null);
    }
}
