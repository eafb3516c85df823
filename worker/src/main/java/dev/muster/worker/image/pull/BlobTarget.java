package dev.muster.worker.image.pull;

import dev.muster.api.Digests;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageFailure.Kind;
import dev.muster.worker.image.PullProgress;
import dev.muster.worker.image.PullProgress.Phase;
import dev.muster.worker.image.format.ImageDocuments.Descriptor;
import dev.muster.worker.image.store.ContentStore;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;

/** Receives one blob, from as many sources as it takes, and checks it. One thread. */
sealed interface BlobTarget {
    Descriptor blob();

    /** How many bytes are there. */
    long offset();

    /** Takes the rest of the blob. False if the result does not match its digest; it is then discarded. */
    boolean take(InputStream rest) throws IOException, InterruptedException;

    /** A manifest, an index or a configuration. */
    final class InMemory implements BlobTarget {
        private static final int MAX_BYTES = 8 << 20;

        private final Descriptor blob;
        private byte[] bytes = new byte[0];

        InMemory(Descriptor blob) {
            this.blob = blob;
        }

        @Override
        public Descriptor blob() {
            return blob;
        }

        @Override
        public long offset() {
            return 0;
        }

        @Override
        public boolean take(InputStream rest) throws IOException {
            bytes = rest.readNBytes(MAX_BYTES);
            return Digests.of(bytes, "sha256").equals(blob.digest());
        }

        byte[] bytes() {
            return bytes;
        }
    }

    /** A layer. What has arrived before a stream breaks is kept. */
    final class InContainerd implements BlobTarget, AutoCloseable {
        private final ContentStore store;
        private final Descriptor blob;
        private final String lease;
        private final PullProgress progress;
        private ContentStore.Writer writer;

        InContainerd(ContentStore store, Descriptor blob, String lease, PullProgress progress)
                throws InterruptedException {
            this.store = store;
            this.blob = blob;
            this.lease = lease;
            this.progress = progress;
            this.writer = store.open(blob.digest(), blob.size(), lease);
        }

        @Override
        public Descriptor blob() {
            return blob;
        }

        @Override
        public long offset() {
            return writer.offset();
        }

        boolean complete() {
            return writer.complete();
        }

        @Override
        public boolean take(InputStream rest) throws IOException, InterruptedException {
            writer.append(rest, bytes -> progress.layer(blob.digest(), Phase.DOWNLOADING, bytes, blob.size()));
            try {
                writer.commit(Map.of());
                return true;
            } catch (ImageFailure e) {
                if (e.kind() != Kind.CORRUPT) {
                    throw e;
                }
                var discarded = writer;
                writer = store.open(blob.digest(), blob.size(), lease);
                discarded.close();
                return false;
            }
        }

        @Override
        public void close() {
            writer.close();
        }
    }
}
