package dev.muster.manager.image.shared;

import com.google.protobuf.ByteString;
import dev.muster.api.Blob;
import dev.muster.api.UploadLayerRequest;
import dev.muster.blob.BlobFailure;
import dev.muster.blob.BlobStore;
import dev.muster.blob.BlobWriter;
import dev.muster.host.SizeText;
import dev.muster.oci.MediaTypes;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Stores the blobs that users send. A layer counts once its digest and its diff id are verified. Any thread. */
public final class Uploads {
    /** Each has a thread and two open files. */
    static final int MAX_OPEN = 32;

    /** After this time an upload gives up its reserved space and its thread. It can still be resumed. */
    static final Duration IDLE = Duration.ofMinutes(1);

    /** How long a writer waits for another one of the same blob; less than a client waits for an answer. */
    private static final Duration WRITER_TIMEOUT = Duration.ofMinutes(2);

    /** As at GitHub's registry. */
    private static final long MAX_LAYER_BYTES = 10L << 30;

    private static final long MAX_UNPACKED_BYTES = 32L << 30;
    private static final int MAX_PART_BYTES = 4 << 20;

    private final BlobStore store;
    private final ImageFiles files;
    private final IncomingCopies incoming;
    private final OutgoingCopies outgoing;
    private final InstantSource clock;
    private final Map<Blob, Upload> open = new ConcurrentHashMap<>();
    private final Object documents = new Object();

    Uploads(BlobStore store, ImageFiles files, IncomingCopies incoming, OutgoingCopies outgoing, InstantSource clock) {
        this.store = store;
        this.files = files;
        this.incoming = incoming;
        this.outgoing = outgoing;
        this.clock = clock;
    }

    /** Checks a client's description of a layer, and returns it as manifests have it. */
    public static Blob layer(Blob given) throws BlobFailure {
        if (!BlobStore.isDigest(given.getDigest()) || !BlobStore.isDigest(given.getDiffId()) || given.getSize() == 0) {
            throw refused("a layer needs a SHA-256 digest, a diff id and a size");
        }
        if (Long.compareUnsigned(given.getSize(), MAX_LAYER_BYTES) > 0) {
            throw refused("layer " + given.getDigest() + " is larger than " + SizeText.of(MAX_LAYER_BYTES)
                    + ": split the step that makes it, or use a registry");
        }
        if (given.getMediaType().endsWith("zstd")) {
            throw refused(LayerCheck.NO_ZSTD);
        }
        return Blob.newBuilder()
                .setDigest(given.getDigest())
                .setSize(given.getSize())
                .setDiffId(given.getDiffId())
                .setMediaType(
                        given.getDigest().equals(given.getDiffId())
                                ? MediaTypes.OCI_LAYER
                                : MediaTypes.OCI_LAYER + "+gzip")
                .build();
    }

    private static BlobFailure refused(String reason) {
        return new BlobFailure(BlobFailure.Reason.DAMAGED, reason);
    }

    /** Returns where to go on. A part for another offset is dropped, so a part may be sent twice. */
    public long receive(UploadLayerRequest part) throws IOException, InterruptedException {
        try {
            var layer = layer(part.getLayer());
            if (part.getData().size() > MAX_PART_BYTES) {
                throw refused("a part of a layer has at most " + SizeText.of(MAX_PART_BYTES));
            }
            return receive(layer, part);
        } catch (BlobFailure e) {
            if (e.reason() != BlobFailure.Reason.BUSY) {
                files.abandon(part.getLayer());
                files.sweep(ImageFiles.ABANDONED);
            }
            throw e;
        }
    }

    private long receive(Blob layer, UploadLayerRequest part) throws IOException, InterruptedException {
        files.claim(layer, false);
        if (!open.containsKey(layer)) {
            closeIdle();
            close(upload -> upload.layer.getDigest().equals(layer.getDigest()) && !upload.layer.equals(layer));
        }
        while (true) {
            var upload = upload(layer);
            synchronized (upload) {
                // Another thread may have closed it meanwhile.
                if (upload.equals(open.get(layer))) {
                    long next = layer.getSize();
                    try {
                        next = upload.receive(part);
                        return next;
                    } finally {
                        if (next == layer.getSize()) {
                            upload.close();
                        }
                    }
                }
            }
        }
    }

    private synchronized Upload upload(Blob layer) throws BlobFailure {
        if (open.size() >= MAX_OPEN && !open.containsKey(layer)) {
            throw new BlobFailure(BlobFailure.Reason.BUSY, MAX_OPEN + " layers are being uploaded already");
        }
        return open.computeIfAbsent(layer, Upload::new);
    }

    /** Claims the layer, and tells whether it is here. Throws if its file has another diff id. */
    public boolean has(Blob layer) throws IOException, InterruptedException {
        files.claim(layer, false);
        var file = store.find(layer.getDigest());
        if (file.isEmpty() || !files.has(layer)) {
            return false;
        }
        if (!files.isVerified(layer)) {
            try (var check = new LayerCheck(layer, file.get(), MAX_UNPACKED_BYTES)) {
                check.advance(layer.getSize());
            }
            files.claim(layer, true);
        }
        return true;
    }

    /** Stores and claims a configuration, a manifest or an index. */
    public void put(Blob document, ByteString bytes) throws IOException, InterruptedException {
        files.claim(document, false);
        synchronized (documents) {
            store.awaitWriter(document.getDigest(), WRITER_TIMEOUT);
            if (!files.has(document)) {
                try (var writer = store.write(document)) {
                    writer.append(bytes.substring((int) writer.offset()).asReadOnlyByteBuffer());
                    files.commit(writer);
                }
            }
        }
    }

    void closeIdle() throws IOException {
        var before = clock.instant().minus(IDLE);
        close(upload -> upload.active.isBefore(before));
    }

    /** Lets another writer go on with the blob. */
    void handOver(String digest) throws IOException {
        close(upload -> upload.layer.getDigest().equals(digest));
        incoming.handOver(digest);
    }

    void closeAll() throws IOException {
        close(_ -> true);
    }

    private void close(Predicate<Upload> which) throws IOException {
        for (var upload : open.values()) {
            if (which.test(upload)) {
                upload.close();
            }
        }
    }

    private final class Upload {
        private final Blob layer;
        private volatile Instant active = Instant.MAX;
        private @Nullable BlobWriter writer;
        private @Nullable LayerCheck check;

        Upload(Blob layer) {
            this.layer = layer;
        }

        synchronized long receive(UploadLayerRequest part) throws IOException, InterruptedException {
            active = Instant.MAX;
            if (writer == null || check == null) {
                incoming.handOver(layer.getDigest());
                store.awaitWriter(layer.getDigest(), WRITER_TIMEOUT);
                if (has(layer)) {
                    return layer.getSize();
                }
                writer = store.write(layer);
                check = new LayerCheck(layer, writer.part(), MAX_UNPACKED_BYTES);
                outgoing.begin(writer);
            }
            if (part.getOffset() == writer.offset()) {
                writer.append(part.getData().asReadOnlyByteBuffer());
            }
            if (writer.remaining() == 0) {
                files.commit(writer);
            }
            try {
                check.advance(writer.offset());
            } catch (BlobFailure e) {
                writer.discard();
                throw e;
            }
            files.claim(layer, writer.remaining() == 0);
            active = clock.instant();
            return writer.offset();
        }

        synchronized void close() throws IOException {
            try (var _ = writer;
                    var _ = check) {
                open.remove(layer, this);
            }
        }
    }
}
