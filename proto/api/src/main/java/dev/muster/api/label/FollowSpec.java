package dev.muster.api.label;

import dev.muster.api.ImageReference;
import dev.muster.api.ServiceSpec;
import dev.muster.api.SyntaxFailure;
import java.time.Duration;
import java.util.Optional;

/**
 * The label {@code muster.follow}: the service is updated when its image's tag gets another digest.
 *
 * @param tag the service's image without a digest
 */
public record FollowSpec(ImageReference tag, Duration interval) {
    public static final Label<FollowSpec> LABEL = new Label<>("muster.follow", FollowSpec::parse);

    private static FollowSpec parse(String value, ServiceSpec spec) {
        var interval = Options.duration("interval", value, "10s", "168h");
        var image = image(spec)
                .filter(found -> found.tag().isPresent() && !found.isId())
                .orElseThrow(() ->
                        new SyntaxFailure("the image has no tag to follow: write it as NAME:TAG, or remove the label"));
        return new FollowSpec(
                new ImageReference(image.registry(), image.repository(), image.tag(), Optional.empty()), interval);
    }

    /** The digest to which the service's image is pinned. */
    public static Optional<String> digest(ServiceSpec spec) {
        return image(spec).flatMap(ImageReference::digest);
    }

    private static Optional<ImageReference> image(ServiceSpec spec) {
        return ImageReference.find(spec.getTask().getContainer().getImage());
    }
}
