package dev.muster.blob;

import com.google.protobuf.UnsafeByteOperations;
import dev.muster.api.BlobChunk;
import dev.muster.api.BlobsGrpc;
import dev.muster.api.ReadBlobRequest;
import dev.muster.pki.Caller;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.function.BiPredicate;

/** Sends the blobs of a store to other nodes, as fast as each reads. Needs {@link Caller#current}. */
public final class BlobService extends BlobsGrpc.BlobsImplBase {
    /** With its header, a message fits one of Netty's pooled buffers. */
    public static final int CHUNK_BYTES = 250 << 10;

    private final BlobStore store;
    private final BiPredicate<Caller, ReadBlobRequest> mayRead;

    public BlobService(BlobStore store, BiPredicate<Caller, ReadBlobRequest> mayRead) {
        this.store = store;
        this.mayRead = mayRead;
    }

    @Override
    public void read(ReadBlobRequest request, StreamObserver<BlobChunk> responses) {
        var file = store.find(request.getDigest());
        if (!mayRead.test(Caller.current(), request)) {
            responses.onError(Status.PERMISSION_DENIED
                    .withDescription("a node gets only the images of its own tasks")
                    .asException());
        } else if (file.isEmpty() || request.getOffset() < 0) {
            responses.onError(Status.NOT_FOUND
                    .withDescription("it does not have " + request.getDigest())
                    .asException());
        } else {
            var stream = (ServerCallStreamObserver<BlobChunk>) responses;
            // With a handler, sending to a cancelled call does not throw.
            stream.setOnCancelHandler(() -> {});
            stream.setOnReadyThreshold(4 * CHUNK_BYTES);
            stream.setOnReadyHandler(new Sending(file.get(), request.getOffset(), stream));
        }
    }

    /** Holds neither a thread nor a file while the reader is slow. gRPC runs it on one thread at a time. */
    private static final class Sending implements Runnable {
        private final Path path;
        private final ServerCallStreamObserver<BlobChunk> stream;
        private long offset;

        Sending(Path path, long offset, ServerCallStreamObserver<BlobChunk> stream) {
            this.path = path;
            this.offset = offset;
            this.stream = stream;
        }

        @Override
        public void run() {
            if (!stream.isReady()) {
                return;
            }
            try (var file = FileChannel.open(path)) {
                while (stream.isReady()) {
                    var chunk = ByteBuffer.allocate(CHUNK_BYTES);
                    if (file.read(chunk, offset) < 0) {
                        stream.onCompleted();
                        return;
                    }
                    offset += chunk.flip().remaining();
                    stream.onNext(BlobChunk.newBuilder()
                            .setData(UnsafeByteOperations.unsafeWrap(chunk))
                            .build());
                }
            } catch (IOException e) {
                stream.onError(Status.DATA_LOSS
                        .withDescription("it cannot read " + e.getMessage())
                        .asException());
            }
        }
    }
}
