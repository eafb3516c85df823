package dev.muster.worker.image.local;

import java.util.List;

/**
 * The result of removing images.
 *
 * @param untagged the removed names, as users write them
 * @param deleted the ids of the deleted images
 */
public record RemovedImages(List<String> untagged, List<String> deleted) {
    public RemovedImages {
        untagged = List.copyOf(untagged);
        deleted = List.copyOf(deleted);
    }
}
