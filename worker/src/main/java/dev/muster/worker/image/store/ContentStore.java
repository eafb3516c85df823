package dev.muster.worker.image.store;

import com.google.protobuf.ByteString;
import com.google.protobuf.FieldMask;
import dev.muster.containerd.content.AbortRequest;
import dev.muster.containerd.content.Info;
import dev.muster.containerd.content.InfoRequest;
import dev.muster.containerd.content.ReadContentRequest;
import dev.muster.containerd.content.UpdateRequest;
import dev.muster.containerd.content.WriteAction;
import dev.muster.containerd.content.WriteContentRequest;
import dev.muster.containerd.content.WriteContentResponse;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.format.Document;
import dev.muster.worker.image.format.ImageDocuments.Descriptor;
import dev.muster.worker.image.format.IndexSearch;
import dev.muster.worker.image.format.NodePlatform;
import dev.muster.worker.image.format.StoredImage;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.runtime.containerd.ContainerdClient;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/** containerd's blob store, which checks every completed blob against its digest. Thread safe. */
public final class ContentStore {

    private static final String REF_PREFIX = "muster-";

    /** With its header, a message fits one of Netty's pooled buffers. */
    private static final int CHUNK_BYTES = 250 << 10;

    /** The messages on their way: the next bytes are decrypted while containerd hashes and writes these. */
    private static final int MAX_UNANSWERED = 4;

    private static final int PROGRESS_BYTES = 1 << 20;
    private static final int SMALL_LIMIT_BYTES = 8 << 20;

    /** The timeout for writing one whole blob of any size. */
    private static final Duration WRITE_LIMIT = Duration.ofHours(2);

    private static final Duration ANSWER_LIMIT = Duration.ofMinutes(2);

    private final ContainerdClient client;

    public ContentStore(ContainerdClient client) {
        this.client = client;
    }

    /** Empty if the blob is not there. */
    Optional<Long> size(String digest) {
        var request = InfoRequest.newBuilder().setDigest(digest).build();
        return client.find(
                "find blob " + digest,
                () -> client.content().info(request).getInfo().getSize());
    }

    /** Keeps a blob for as long as the lease lasts. False if it is not there. */
    public boolean claim(String digest, String lease) throws InterruptedException {
        Optional<Long> size = size(digest);
        if (size.isEmpty()) {
            return false;
        }
        try (Writer writer = open(digest, size.get(), lease)) {
            return writer.complete();
        }
    }

    /** A blob of any size, read as it is needed. */
    public InputStream stream(String digest, long size) {
        return new BlobInput(client, digest, size);
    }

    /** Adds labels that make the garbage collector keep other objects as long as it keeps the blob. */
    void label(String digest, Map<String, String> labels) {
        FieldMask.Builder mask = FieldMask.newBuilder();
        labels.keySet().forEach(each -> mask.addPaths("labels." + each));
        var request = UpdateRequest.newBuilder()
                .setInfo(Info.newBuilder().setDigest(digest).putAllLabels(labels))
                .setUpdateMask(mask);
        client.call("label blob " + digest, () -> client.content().update(request.build()));
    }

    /** Reads a node's image by its digest; empty if some of its documents are missing. */
    public Optional<StoredImage> image(String digest, NodePlatform node) {
        IndexSearch.Source<RuntimeException> documents = descriptor -> read(descriptor.digest());
        return read(digest).flatMap(bytes -> StoredImage.read(new Document("", digest, bytes), documents, node));
    }

    /** A small blob as a whole; empty if it is not there. */
    public Optional<byte[]> read(String digest) {
        return client.find("read blob " + digest, () -> {
            ByteArrayOutputStream result = new ByteArrayOutputStream();
            client.content()
                    .read(ReadContentRequest.newBuilder().setDigest(digest).build())
                    .forEachRemaining(each -> {
                        if (result.size() + each.getData().size() > SMALL_LIMIT_BYTES) {
                            throw new RuntimeFailure(
                                    RuntimeFailure.Kind.INTERNAL, "blob " + digest + " is too large for a document");
                        }
                        result.writeBytes(each.getData().toByteArray());
                    });
            return result.toByteArray();
        });
    }

    void write(String digest, byte[] bytes, Map<String, String> labels, String lease)
            throws IOException, InterruptedException {
        write(new Descriptor("", digest, bytes.length), new ByteArrayInputStream(bytes), labels, lease, _ -> {});
    }

    /** Writes a whole blob. What an earlier attempt has written is skipped. */
    public void write(
            Descriptor blob, InputStream content, Map<String, String> labels, String lease, LongConsumer progress)
            throws IOException, InterruptedException {
        try (Writer writer = open(blob.digest(), blob.size(), lease)) {
            content.skipNBytes(writer.offset());
            writer.append(content, progress);
            writer.commit(labels);
        }
    }

    /** Starts or resumes writing a blob. Always close the writer; an uncommitted write can be resumed later. */
    public Writer open(String digest, long size, String lease) throws InterruptedException {
        Writer writer = new Writer(digest, size);
        writer.requests = ContainerdClient.leased(client.contentWriter(WRITE_LIMIT), lease)
                .write(writer);
        try {
            writer.begin();
        } catch (InterruptedException | RuntimeException e) {
            // While the stream is open, containerd lets nobody else write this blob.
            writer.close();
            throw e;
        }
        return writer;
    }

    /** Discards a partly written blob, so that the next attempt starts from the beginning. */
    private void abort(String digest) {
        var request = AbortRequest.newBuilder().setRef(REF_PREFIX + digest);
        client.callUnlessGone("drop blob " + digest, () -> client.content().abort(request.build()));
    }

    /** Writes one blob. containerd answers each request, and few are unanswered, so the stream needs no other flow control. */
    public final class Writer implements StreamObserver<WriteContentResponse>, AutoCloseable {

        private final String digest;
        private final long size;
        private final BlockingQueue<Object> answers = new ArrayBlockingQueue<>(MAX_UNANSWERED + 1);
        private @org.jspecify.annotations.Nullable StreamObserver<WriteContentRequest> requests;
        private int unanswered;
        private long offset;
        private long reported;
        private boolean complete;

        private Writer(String digest, long size) {
            this.digest = digest;
            this.size = size;
        }

        /** The number of bytes already written. */
        public long offset() {
            return offset;
        }

        private void begin() throws InterruptedException {
            send(request(WriteAction.STAT));
            receive().ifPresent(answer -> offset = answer.getOffset());
        }

        private WriteContentRequest.Builder request(WriteAction action) {
            return WriteContentRequest.newBuilder()
                    .setAction(action)
                    .setRef(REF_PREFIX + digest)
                    .setTotal(size)
                    .setExpected(digest);
        }

        private void send(WriteContentRequest.Builder request) {
            if (!complete) {
                Objects.requireNonNull(requests).onNext(request.build());
                unanswered++;
            }
        }

        /** The answer to the oldest request. Empty if another writer has already stored the blob. */
        private Optional<WriteContentResponse> receive() throws InterruptedException {
            if (complete) {
                return Optional.empty();
            }
            unanswered--;
            Object answer = answers.poll(ANSWER_LIMIT.toSeconds(), TimeUnit.SECONDS);
            return switch (answer) {
                case null -> throw new RuntimeFailure(RuntimeFailure.Kind.TIMEOUT, "containerd rejects blob " + digest);
                case WriteContentResponse response -> Optional.of(response);
                case StatusRuntimeException e
                when e.getStatus().getCode() == Status.Code.ALREADY_EXISTS -> {
                    complete = true;
                    yield Optional.empty();
                }
                case StatusRuntimeException e -> throw client.failure("store blob " + digest, e);
                default ->
                    throw new RuntimeFailure(
                            RuntimeFailure.Kind.INTERNAL, "cannot store blob " + digest + ": " + answer);
            };
        }

        /**
         * Appends all of the stream, which must begin at {@link #offset}; a stream that is longer than announced is
         * refused. If the stream breaks, the bytes received so far are kept.
         */
        public void append(InputStream in, LongConsumer progress) throws IOException, InterruptedException {
            byte[] chunk = new byte[(int) Math.min(CHUNK_BYTES, size + 1)];
            int filled = 0;
            for (int count = 0; count >= 0 && !complete; ) {
                try {
                    count = in.read(chunk, filled, chunk.length - filled);
                } catch (IOException e) {
                    write(chunk, filled);
                    awaitWrites(0, progress);
                    throw e;
                }
                filled += Math.max(0, count);
                if (count < 0 || filled == chunk.length) {
                    write(chunk, filled);
                    awaitWrites(count < 0 ? 0 : MAX_UNANSWERED - 1, progress);
                    filled = 0;
                }
            }
        }

        private void write(byte[] chunk, int length) {
            if (length == 0) {
                return;
            }
            if (offset + length > size) {
                throw new ImageFailure(
                        ImageFailure.Kind.CORRUPT, "blob " + digest + " is longer than its manifest says");
            }
            send(request(WriteAction.WRITE).setOffset(offset).setData(ByteString.copyFrom(chunk, 0, length)));
            offset += length;
        }

        private void awaitWrites(int left, LongConsumer progress) throws InterruptedException {
            while (unanswered > left && !complete) {
                long written = receive().map(WriteContentResponse::getOffset).orElse(size);
                if (unanswered == 0 || written - reported >= PROGRESS_BYTES) {
                    reported = written;
                    progress.accept(written);
                }
            }
        }

        /** Completes the blob, which containerd then checks. */
        public void commit(Map<String, String> labels) throws InterruptedException {
            try {
                send(request(WriteAction.COMMIT).setOffset(offset).putAllLabels(labels));
                receive();
                complete = true;
            } catch (RuntimeFailure e) {
                if (e.kind() == RuntimeFailure.Kind.INVALID) {
                    abort(digest);
                    throw new ImageFailure(
                            ImageFailure.Kind.CORRUPT, "blob " + digest + " does not match its digest", e);
                }
                throw e;
            }
        }

        public boolean complete() {
            return complete;
        }

        @Override
        public void onNext(WriteContentResponse response) {
            answers.add(response);
        }

        @Override
        public void onError(Throwable failure) {
            answers.offer(
                    failure instanceof StatusRuntimeException
                            ? failure
                            : Status.fromThrowable(failure).asRuntimeException());
        }

        @Override
        public void onCompleted() {
            answers.offer("the stream ended");
        }

        @Override
        public void close() {
            if (requests != null) {
                requests.onCompleted();
            }
        }
    }
}
