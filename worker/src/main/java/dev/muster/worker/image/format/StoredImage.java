package dev.muster.worker.image.format;

import dev.muster.api.Digests;
import dev.muster.containerd.types.Descriptor;
import dev.muster.worker.image.format.ImageDocuments.Configuration;
import dev.muster.worker.image.format.ImageDocuments.Manifest;
import java.util.List;
import java.util.Optional;

/**
 * The content of an image's documents.
 *
 * @param path the documents from the top-level one, which may be an index, to the manifest for this node
 */
@SuppressWarnings("ArrayRecordComponent") // never compared, and handed on without copying
public record StoredImage(
        List<Document> path, Manifest manifest, byte[] configurationBytes, Configuration configuration) {

    /** Reads a node's image from a source of documents. Empty if one is missing, or no image suits the node. */
    public static <E extends Exception> Optional<StoredImage> read(
            Document top, IndexSearch.Source<E> documents, NodePlatform node) throws E {
        Optional<List<Document>> path = new IndexSearch<>(documents).path(top, node);
        if (path.isEmpty()) {
            return Optional.empty();
        }
        Manifest manifest = ImageDocuments.manifest(path.get().getLast().bytes());
        return documents
                .blob(manifest.config())
                .map(bytes -> new StoredImage(path.get(), manifest, bytes, ImageDocuments.configuration(bytes)))
                // An index is believed over the configuration, which cross-builds often get wrong.
                .filter(image -> image.path().size() > 1
                        || node.rank(image.configuration().platform()).isPresent());
    }

    public Document top() {
        return path.getFirst();
    }

    public Document last() {
        return path.getLast();
    }

    public List<String> diffIds() {
        return configuration.diffIds();
    }

    /** The name of the unpacked file system. */
    public String chainId() {
        return Digests.chainId(diffIds(), diffIds().size());
    }

    /** The target descriptor for the image's record. */
    public Descriptor target() {
        return Descriptor.newBuilder()
                .setMediaType(ImageDocuments.mediaType(top()))
                .setDigest(top().digest())
                .setSize(top().bytes().length)
                .build();
    }
}
