package dev.muster.manager.control.service;

import dev.muster.api.SharedImage;
import dev.muster.api.SharedName;
import dev.muster.api.Timestamps;
import dev.muster.api.TrustRule;
import dev.muster.api.image.ImageReference;
import dev.muster.api.text.LetterCase;
import dev.muster.host.DurationText;
import dev.muster.manager.control.service.ImageResolver.Resolution;
import dev.muster.manager.control.service.ImageResolver.Resolved;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.SharedImages;
import dev.muster.manager.state.query.TrustedImages;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;

/** Looks among the cluster's shared images before it asks a registry. Any thread. */
public record SharedResolver(ImageResolver registries, ClusterStates states, InstantSource clock)
        implements ImageResolver {

    @Override
    public Resolution resolve(String image, String registryAuth) {
        return shared(image).<Resolution>map(Shared::resolved).orElseGet(() -> registries.resolve(image, registryAuth));
    }

    @Override
    public Resolution head(String image, String registryAuth) {
        return shared(image).<Resolution>map(Shared::resolved).orElseGet(() -> registries.head(image, registryAuth));
    }

    @Override
    public Optional<String> localId(String image) {
        return registries.localId(image);
    }

    @Override
    public Optional<Shared> shared(String image) {
        var state = states.current();
        return ImageReference.find(image)
                .flatMap(reference -> SharedImages.find(state, reference)
                        .map(found -> new Shared(
                                new Resolved(reference.withDigest(found.getId()).familiar(), found.getPlatformsList()),
                                note(state, reference, found))));
    }

    @Override
    public Optional<TrustRule> trustRule(String image) {
        return TrustedImages.ruleFor(states.current(), image);
    }

    private String note(ClusterState state, ImageReference reference, SharedImage image) {
        var name =
                reference.familiarName() + reference.tag().map(tag -> ":" + tag).orElse("");
        var sharedAt = SharedImages.named(state, reference)
                .filter(shared -> shared.getDigest().equals(image.getId()))
                .map(SharedName::getSharedAt)
                .orElse(image.getMeta().getCreatedAt());
        var age = DurationText.rough(Duration.between(Timestamps.instant(sharedAt), clock.instant()));
        var note = "image " + name + " was shared with the cluster " + LetterCase.lower(age)
                + " ago, so no registry was queried.";
        if (image.getHoldersList().stream().noneMatch(id -> state.managers().containsKey(id))) {
            return note + " No manager has its layers any more: share it again.";
        }
        return reference.digest().isEmpty()
                        && localId(name)
                                .filter(id -> !id.equals(image.getId())
                                        && !image.getConfigsList().contains(id))
                                .isPresent()
                ? note + " This manager has its own image of that name: if that is newer, run `muster image share "
                        + name + "`."
                : note;
    }
}
