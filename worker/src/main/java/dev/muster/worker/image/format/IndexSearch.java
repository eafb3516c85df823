package dev.muster.worker.image.format;

import dev.muster.oci.MediaTypes;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageFailure.Kind;
import dev.muster.worker.image.format.ImageDocuments.Descriptor;
import dev.muster.worker.image.format.ImageDocuments.IndexEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Finds images in an index and its nested indexes. If an entry declares no platform, the image's configuration gives
 * it. For one search and one thread.
 *
 * @param <E> the exception that reading a document may throw
 */
public final class IndexSearch<E extends Exception> {

    /** The limit for documents read after the first. Each entry without a platform needs one. */
    private static final int READ_LIMIT = 32;

    private final Source<E> source;
    private int read;

    /** A source of documents. Returns empty for a missing document. */
    public interface Source<E extends Exception> {
        /** A small blob, such as a configuration. */
        Optional<byte[]> blob(Descriptor descriptor) throws E;

        /** An index or a manifest. Only registries keep these apart from other blobs. */
        default Optional<Document> document(Descriptor descriptor) throws E {
            return blob(descriptor).map(bytes -> new Document(descriptor.mediaType(), descriptor.digest(), bytes));
        }
    }

    public IndexSearch(Source<E> source) {
        this.source = source;
    }

    /**
     * The documents from the given one to the manifest of the image that suits a node best; only the given document if
     * it is that manifest. Empty if there is no image for the node.
     */
    Optional<List<Document>> path(Document top, NodePlatform node) throws E {
        if (!isIndex(top)) {
            return Optional.of(List.of(top));
        }
        for (IndexEntry entry : candidates(top, node)) {
            Optional<Document> document = read(entry);
            if (document.isEmpty()) {
                continue;
            }
            boolean suits = entry.platform().isPresent()
                    || isIndex(document.get())
                    || platform(document.get())
                            .filter(each -> node.rank(each).isPresent())
                            .isPresent();
            Optional<List<Document>> rest = suits ? path(document.get(), node) : Optional.empty();
            if (rest.isPresent()) {
                List<Document> path = new ArrayList<>(List.of(top));
                path.addAll(rest.get());
                return Optional.of(path);
            }
        }
        return Optional.empty();
    }

    /** The entries that match the node's platform, best first, followed by the entries without a platform. */
    private static List<IndexEntry> candidates(Document index, NodePlatform node) {
        record Ranked(IndexEntry entry, OptionalInt rank) {}
        return ImageDocuments.index(index.bytes()).stream()
                .map(each ->
                        new Ranked(each, each.platform().map(node::rank).orElse(OptionalInt.of(Integer.MAX_VALUE))))
                .filter(each -> each.rank().isPresent())
                .sorted(Comparator.comparingInt(each -> each.rank().getAsInt()))
                .map(Ranked::entry)
                .toList();
    }

    /** The platforms that have images, in the order of the index. */
    public Set<ImagePlatform> platforms(Document top) throws E {
        Set<ImagePlatform> result = new LinkedHashSet<>();
        if (!isIndex(top)) {
            platform(top).ifPresent(result::add);
            return result;
        }
        for (IndexEntry entry : ImageDocuments.index(top.bytes())) {
            if (entry.platform().isPresent()) {
                result.add(entry.platform().get());
            } else {
                Optional<Document> document = read(entry);
                if (document.isPresent()) {
                    result.addAll(platforms(document.get()));
                }
            }
        }
        return result;
    }

    private Optional<Document> read(IndexEntry entry) throws E {
        if (++read > READ_LIMIT) {
            throw new ImageFailure(
                    Kind.CORRUPT,
                    "more than " + READ_LIMIT + " entries of its index would have to be read to find the image for a"
                            + " node: build the index with platforms");
        }
        return source.document(entry.descriptor());
    }

    private static boolean isIndex(Document document) {
        return MediaTypes.isIndex(ImageDocuments.mediaType(document));
    }

    /** Empty if the manifest is not an image, for example a signature. */
    private Optional<ImagePlatform> platform(Document manifest) throws E {
        Optional<Descriptor> config = ImageDocuments.imageConfiguration(manifest.bytes());
        return config.isEmpty()
                ? Optional.empty()
                : source.blob(config.get())
                        .map(bytes -> ImageDocuments.configuration(bytes).platform());
    }
}
