package dev.muster.api.label;

import static dev.muster.api.label.LabelPlace.SERVICE;

import dev.muster.api.ServiceSpec;
import dev.muster.api.image.ImageReference;
import java.time.Duration;
import java.util.Optional;

/**
 * The label {@code muster.follow}: the service is updated when its image's tag gets another digest.
 *
 * @param tag the service's image without a digest
 */
public record FollowSpec(ImageReference tag, Duration interval) {
    public static final Label<Duration> LABEL = new Label<>(
                    "muster.follow",
                    SERVICE,
                    ValueType.duration("10s", "168h"),
                    "Check the image's tag at this interval, and deploy each new image",
                    "5m")
            .titled(LabelTopic.RELEASE, "Follow the tag every")
            .withFlag()
            .unless((_, service) -> tagOf(service).isPresent()
                    ? Optional.empty()
                    : Optional.of("the image has no tag to follow: use NAME:TAG, or remove the label"));

    public static Optional<FollowSpec> of(ServiceSpec service) {
        return LABEL.of(service).flatMap(interval -> tagOf(service).map(tag -> new FollowSpec(tag, interval)));
    }

    private static Optional<ImageReference> tagOf(ServiceSpec service) {
        return image(service)
                .filter(image -> image.tag().isPresent() && !image.isId())
                .map(image -> new ImageReference(image.registry(), image.repository(), image.tag(), Optional.empty()));
    }

    /** The digest to which the service's image is pinned. */
    public static Optional<String> digest(ServiceSpec spec) {
        return image(spec).flatMap(ImageReference::digest);
    }

    private static Optional<ImageReference> image(ServiceSpec spec) {
        return ImageReference.find(spec.getTask().getContainer().getImage());
    }
}
