package dev.muster.worker.image.local;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * An image of this node as its users see it.
 *
 * @param digest its id: the digest of its manifest, or of its index if it has one
 * @param mediaType the media type of that document
 * @param documentBytes the size of that document
 * @param tags full names with a tag, sorted
 * @param digests full names with the digest, sorted
 * @param configuration the image's own document, as the OCI describes it; not to be changed
 * @param layers names of the unpacked file systems, the lowest first
 */
public record UserImage(
        String digest,
        String mediaType,
        long documentBytes,
        List<String> tags,
        List<String> digests,
        JsonNode configuration,
        List<Layer> layers) {

    public UserImage {
        tags = List.copyOf(tags);
        digests = List.copyOf(digests);
        layers = List.copyOf(layers);
    }

    /**
     * One layer.
     *
     * @param bytes the unpacked size that it adds to the layers below it
     */
    public record Layer(String chainId, long bytes) {}

    /** The same image, shown under fewer names. */
    public UserImage withNames(List<String> shownTags, List<String> shownDigests) {
        return new UserImage(digest, mediaType, documentBytes, shownTags, shownDigests, configuration, layers);
    }

    public long bytes() {
        return layers.stream().mapToLong(Layer::bytes).sum();
    }

    public Map<String, String> labels() {
        Map<String, String> labels = new TreeMap<>();
        configuration
                .path("config")
                .path("Labels")
                .properties()
                .forEach(each -> labels.put(each.getKey(), each.getValue().asText()));
        return labels;
    }
}
