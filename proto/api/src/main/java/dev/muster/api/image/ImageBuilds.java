package dev.muster.api.image;

import dev.muster.api.ServiceSpec;
import java.util.Optional;

/** Tells the builds of one tag apart. Pure. */
public final class ImageBuilds {
    /**
     * A stored spec can have its {@link #id} in this container label until a leader has converted it. A deploy through
     * another manager must keep that id meanwhile, or it would replace the tasks.
     */
    public static final String ID_LABEL = "muster.image-id";

    private ImageBuilds() {}

    /** The digest to which the service's image is pinned, or else its id. */
    public static Optional<String> digest(ServiceSpec spec) {
        var container = spec.getTask().getContainer();
        return ImageReference.find(container.getImage())
                .flatMap(ImageReference::digest)
                .or(() -> id(spec));
    }

    /**
     * The id that an image had at the last deploy, if only nodes have it. Such an image is not pinned, because each node
     * that imports the same files gives them another id.
     */
    public static Optional<String> id(ServiceSpec spec) {
        var container = spec.getTask().getContainer();
        return container.getImageId().isEmpty()
                ? Optional.ofNullable(container.getLabelsMap().get(ID_LABEL))
                : Optional.of(container.getImageId());
    }

    /** Whether the later spec has another build under the same name, so that nodes no longer have the earlier one. */
    public static boolean replaces(ServiceSpec later, ServiceSpec earlier) {
        var image = later.getTask().getContainer().getImage();
        return image.equals(earlier.getTask().getContainer().getImage())
                && id(later).isPresent()
                && id(earlier).isPresent()
                && !id(later).equals(id(earlier));
    }

    public static ServiceSpec withId(ServiceSpec spec, Optional<String> id) {
        if (id.isEmpty() && id(spec).isEmpty()) {
            return spec;
        }
        var changed = spec.toBuilder();
        changed.getTaskBuilder().getContainerBuilder().removeLabels(ID_LABEL).setImageId(id.orElse(""));
        return changed.build();
    }
}
