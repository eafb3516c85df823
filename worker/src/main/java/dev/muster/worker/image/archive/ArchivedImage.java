package dev.muster.worker.image.archive;

import dev.muster.api.Digests;
import dev.muster.tar.TarFile;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageFailure.Kind;
import dev.muster.worker.image.PullProgress;
import dev.muster.worker.image.PullProgress.Phase;
import dev.muster.worker.image.format.Document;
import dev.muster.worker.image.format.ImageDocuments.Descriptor;
import dev.muster.worker.image.format.IndexSearch;
import dev.muster.worker.image.store.ContentStore;
import dev.muster.worker.image.store.ImageIntake;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An image in an archive.
 *
 * @param names the image's names, as written in the archive
 * @param top the image's top-level document
 * @param made generated documents that are not in the archive, by digest
 * @param files names of the archive's files, by digest; other files have their OCI layout path
 */
@SuppressWarnings("ArrayRecordComponent") // never compared, and handed on without copying
public record ArchivedImage(List<String> names, Document top, Map<String, byte[]> made, Map<String, String> files) {

    /** The size limit for documents. It is the size that registries must accept. */
    static final int MAX_DOCUMENT_BYTES = 4 << 20;

    /** The path of a blob in an OCI layout. */
    public static String path(String digest) {
        return "blobs/" + digest.replace(':', '/');
    }

    /** The image's parts in its archive, which stays open as long as they are used. */
    public ImageIntake.Source in(TarFile archive, ContentStore store) {
        return new ImageIntake.Source() {
            @Override
            public IndexSearch.Source<InterruptedException> documents() {
                return new IndexSearch.Source<>() {
                    @Override
                    public Optional<Document> document(Descriptor descriptor) {
                        return read(archive, descriptor)
                                .map(bytes -> new Document(descriptor.mediaType(), descriptor.digest(), bytes));
                    }

                    @Override
                    public Optional<byte[]> configuration(Descriptor descriptor) {
                        return read(archive, descriptor);
                    }
                };
            }

            @Override
            public void fetch(Descriptor layer, String lease, PullProgress progress)
                    throws IOException, InterruptedException {
                copy(archive, store, layer, lease, progress);
            }
        };
    }

    private String file(String digest) {
        return files.getOrDefault(digest, path(digest));
    }

    /** Checked against its digest: an archive is as untrusted as a registry. */
    private Optional<byte[]> read(TarFile archive, Descriptor descriptor) {
        String digest = descriptor.digest();
        if (made.containsKey(digest)) {
            return Optional.ofNullable(made.get(digest));
        }
        if (!archive.has(file(digest))) {
            return Optional.empty();
        }
        try {
            byte[] bytes = archive.bytes(file(digest), MAX_DOCUMENT_BYTES);
            if (!Digests.of(bytes, digest.substring(0, digest.indexOf(':'))).equals(digest)) {
                throw new ImageFailure(Kind.CORRUPT, file(digest) + " in the archive does not match its digest");
            }
            return Optional.of(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void copy(TarFile archive, ContentStore store, Descriptor layer, String lease, PullProgress progress)
            throws IOException, InterruptedException {
        String file = file(layer.digest());
        if (store.claim(layer.digest(), lease)) {
            return;
        }
        if (!archive.has(file)) {
            throw new ImageFailure(Kind.CORRUPT, "the archive is missing layer " + layer.digest());
        }
        try (ContentStore.Writer writer = store.open(layer.digest(), layer.size(), lease);
                InputStream in = archive.open(file)) {
            in.skipNBytes(writer.offset());
            writer.append(in, done -> progress.layer(layer.digest(), Phase.DOWNLOADING, done, layer.size()));
            if (!writer.complete() && writer.offset() < layer.size()) {
                throw new ImageFailure(Kind.CORRUPT, "layer " + layer.digest() + " in the archive is too short");
            }
            writer.commit(Map.of());
        }
    }
}
