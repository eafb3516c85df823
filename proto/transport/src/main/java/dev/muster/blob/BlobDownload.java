package dev.muster.blob;

import com.google.protobuf.ByteString;
import dev.muster.api.BlobsGrpc;
import dev.muster.api.ReadBlobRequest;
import io.grpc.Channel;
import io.grpc.StatusException;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongConsumer;

/** Reads a blob from another node's {@link BlobService}. */
public final class BlobDownload {
    private static final long SILENCE_SECONDS = 20;

    private BlobDownload() {}

    /**
     * Appends what the writer lacks. The caller commits it, or tries another node after a failure.
     *
     * @param progress gets the number of bytes that the writer has
     */
    public static void run(Channel from, ByteString ticket, BlobWriter to, LongConsumer progress)
            throws IOException, InterruptedException {
        var call = BlobsGrpc.newBlockingV2Stub(from)
                .read(ReadBlobRequest.newBuilder()
                        .setDigest(to.blob().getDigest())
                        .setOffset(to.offset())
                        .setTicket(ticket)
                        .build());
        try {
            while (to.remaining() > 0) {
                var chunk = call.read(SILENCE_SECONDS, TimeUnit.SECONDS);
                if (chunk == null || chunk.getData().isEmpty()) {
                    throw new IOException("its copy of " + to.blob().getDigest() + " is too short");
                }
                to.append(chunk.getData().asReadOnlyByteBuffer());
                progress.accept(to.offset());
            }
        } catch (TimeoutException e) {
            throw new IOException("it has sent nothing for " + SILENCE_SECONDS + " s", e);
        } catch (StatusException e) {
            throw new IOException(Objects.requireNonNullElse(e.getStatus().getDescription(), e.toString()), e);
        } finally {
            call.cancel("the reader has finished", null);
        }
    }
}
