package dev.muster.manager.image.shared;

import com.google.protobuf.ByteString;
import dev.muster.api.Blob;
import dev.muster.api.CopyBlobRequest;
import dev.muster.api.CopyBlobResponse;
import dev.muster.blob.BlobStore;
import dev.muster.blob.BlobWriter;
import dev.muster.manager.state.proposal.ReadFailedException;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Receives the layers that users are uploading to other managers. Only their digests are checked, so no share finds
 * them by their diff ids. A copy stays as long as its call, unless something needs it by then. Any thread.
 */
final class IncomingCopies {
    private static final System.Logger LOG = System.getLogger(IncomingCopies.class.getName());

    private final BlobStore store;
    private final ImageFiles files;

    /** By digest. Guarded by this. */
    private final Map<String, Copy> open = new HashMap<>();

    IncomingCopies(BlobStore store, ImageFiles files) {
        this.store = store;
        this.files = files;
    }

    StreamObserver<CopyBlobRequest> receive(StreamObserver<CopyBlobResponse> responses) {
        return new Call(responses);
    }

    /** Lets another writer go on with the blob. No new copy begins once the state lists it, or a share claims it. */
    void handOver(String digest) throws IOException {
        Copy copy;
        synchronized (this) {
            copy = open.get(digest);
        }
        if (copy != null) {
            copy.close();
        }
    }

    /** A server that stops may not end its calls. */
    synchronized void closeAll() throws IOException {
        for (var copy : open.values()) {
            copy.close();
        }
    }

    private synchronized @Nullable Copy begin(Blob layer) throws IOException {
        if (open.containsKey(layer.getDigest()) || !files.hold(layer.getDigest())) {
            return null;
        }
        try {
            var copy = new Copy(store.write(layer));
            open.put(layer.getDigest(), copy);
            return copy;
        } catch (IOException e) {
            files.unhold(layer.getDigest());
            throw e;
        }
    }

    private void end(Copy copy) throws IOException {
        var digest = copy.writer.blob().getDigest();
        try {
            copy.close();
            files.catchUp();
        } finally {
            synchronized (this) {
                open.remove(digest);
                files.unhold(digest);
            }
        }
        files.removeUnlessNeeded(digest);
    }

    private final class Copy {
        private final BlobWriter writer;
        private long received;
        private boolean closed;

        Copy(BlobWriter writer) {
            this.writer = writer;
        }

        /** False after a handover. Skips what an earlier writer has left. */
        synchronized boolean append(ByteString data) throws IOException {
            if (closed) {
                return false;
            }
            int present = (int) Math.min(data.size(), writer.offset() - received);
            writer.append(data.substring(present).asReadOnlyByteBuffer());
            received += data.size();
            if (received == writer.blob().getSize()) {
                files.commit(writer);
                close();
            }
            return true;
        }

        synchronized void close() throws IOException {
            closed = true;
            writer.close();
        }
    }

    /** gRPC calls it on one thread at a time. */
    private final class Call implements StreamObserver<CopyBlobRequest> {
        private final StreamObserver<CopyBlobResponse> responses;
        private @Nullable Copy copy;
        private boolean ended;

        Call(StreamObserver<CopyBlobResponse> responses) {
            this.responses = responses;
        }

        @Override
        public void onNext(CopyBlobRequest request) {
            if (ended) {
                return;
            }
            try {
                if (copy == null) {
                    copy = begin(Uploads.layer(request.getLayer()));
                }
                if (copy == null || !copy.append(request.getData())) {
                    onCompleted();
                }
            } catch (IOException e) {
                finish();
                responses.onError(
                        Status.ABORTED.withDescription(ImageStore.reason(e)).asException());
            }
        }

        @Override
        public void onCompleted() {
            if (!ended) {
                finish();
                responses.onNext(CopyBlobResponse.getDefaultInstance());
                responses.onCompleted();
            }
        }

        @Override
        public void onError(Throwable cancelled) {
            if (!ended) {
                // The calls to the leader would be cancelled with this one.
                Context.current().fork().run(this::finish);
            }
        }

        private void finish() {
            ended = true;
            try {
                if (copy != null) {
                    end(copy);
                }
            } catch (IOException | ReadFailedException e) {
                LOG.log(System.Logger.Level.DEBUG, "a copy of a layer stays until the next sweep: {0}", e.toString());
            }
        }
    }
}
