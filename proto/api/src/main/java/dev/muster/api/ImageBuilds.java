package dev.muster.api;

import java.util.Optional;

/** Tells the builds of one tag apart. Pure. */
public final class ImageBuilds {
    /** The container label with the id of an image that only nodes have, and that therefore has no digest. */
    public static final String ID_LABEL = "muster.image-id";

    private ImageBuilds() {}

    /** The digest to which the service's image is pinned, or else its id. */
    public static Optional<String> digest(ServiceSpec spec) {
        var container = spec.getTask().getContainer();
        return ImageReference.find(container.getImage())
                .flatMap(ImageReference::digest)
                .or(() -> Optional.ofNullable(container.getLabelsMap().get(ID_LABEL)));
    }
}
