package dev.muster.worker.image.pull;

import dev.muster.host.Backoff;
import dev.muster.host.Sleep;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageFailure.Kind;
import dev.muster.worker.image.PullProgress;
import dev.muster.worker.image.PullProgress.Phase;
import dev.muster.worker.image.format.ImageDocuments.Descriptor;
import dev.muster.worker.image.registry.RegistryRepository;
import dev.muster.worker.image.registry.RegistryRepository.BlobStream;
import dev.muster.worker.image.store.ContentStore;
import dev.muster.worker.runtime.RuntimeFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/**
 * Downloads one layer's blob from a registry into containerd's store. Resumes a broken download a few times, and aborts
 * a connection that has stalled.
 */
record LayerDownload(
        ContentStore store, RegistryRepository registry, Descriptor layer, String lease, PullProgress progress) {
    private static final int ATTEMPTS = 5;
    private static final Backoff PAUSES = new Backoff(Duration.ofMillis(300), Duration.ofSeconds(5));
    private static final Duration STALL_LIMIT = Duration.ofSeconds(45);

    /** Less than a modem transfers in that time. A registry that is slower is broken or delays the task on purpose. */
    private static final long STALL_BYTES = 16 << 10;

    void run() throws InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                attempt();
                progress.layer(layer.digest(), Phase.DOWNLOADED, layer.size(), layer.size());
                return;
            } catch (IOException e) {
                if (attempt == ATTEMPTS) {
                    throw new ImageFailure(
                            Kind.UNREACHABLE,
                            "the download of layer " + layer.digest() + " failed " + ATTEMPTS + " times: "
                                    + e.getMessage(),
                            e);
                }
            } catch (ImageFailure | RuntimeFailure e) {
                boolean temporary =
                        e instanceof ImageFailure image ? image.temporary() : ((RuntimeFailure) e).temporary();
                boolean refused =
                        e instanceof ImageFailure image && image.notBefore().isPositive();
                if (attempt == ATTEMPTS || !temporary || refused) {
                    throw e;
                }
            }
            Sleep.interruptibly(PAUSES.after(attempt));
        }
    }

    private void attempt() throws IOException, InterruptedException {
        try (ContentStore.Writer writer = store.open(layer.digest(), layer.size(), lease)) {
            if (!writer.complete() && writer.offset() < layer.size()) {
                copy(writer);
            }
            if (!writer.complete() && writer.offset() < layer.size()) {
                throw new IOException("the registry sent " + writer.offset() + " of " + layer.size() + " bytes");
            }
            writer.commit(Map.of());
        }
    }

    private void copy(ContentStore.Writer writer) throws IOException, InterruptedException {
        BlobStream stream = registry.blob(layer.digest(), writer.offset());
        // The store reports only whole chunks, which is too coarse to detect a stall.
        try (var body = new CountedInput(stream.body(), _ -> {})) {
            Thread guard = Thread.ofVirtual().name("stall-guard").start(() -> breakWhenStalled(body));
            try {
                // A registry without range requests sends the blob from its beginning.
                body.skipNBytes(writer.offset() - stream.offset());
                writer.append(body, bytes -> {
                    // The bytes that are stored after a break may have arrived long before it.
                    if (!body.broken()) {
                        progress.layer(layer.digest(), Phase.DOWNLOADING, bytes, layer.size());
                    }
                });
            } finally {
                guard.interrupt();
            }
        }
    }

    /** The HTTP client has no timeout for bodies; closing the body ends a blocked read. */
    private void breakWhenStalled(CountedInput body) {
        for (long before = body.count(); Sleep.trySleep(STALL_LIMIT); before = body.count()) {
            if (body.count() - before < STALL_BYTES) {
                try {
                    body.close();
                } catch (IOException e) {
                    // The goal was to abort the stream, and a failure has the same effect.
                }
                return;
            }
        }
    }
}
