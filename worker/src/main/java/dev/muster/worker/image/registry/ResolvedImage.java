package dev.muster.worker.image.registry;

import dev.muster.api.Platform;
import dev.muster.api.image.ImageReference;
import java.util.List;

/**
 * The image that a reference currently refers to.
 *
 * @param ref with its digest
 * @param mediaType the media type of the manifest, or of the index of manifests
 * @param sizeBytes the size of that document
 * @param platforms that the image has variants for
 */
public record ResolvedImage(ImageReference ref, String mediaType, long sizeBytes, List<Platform> platforms) {
    public ResolvedImage {
        platforms = List.copyOf(platforms);
    }
}
