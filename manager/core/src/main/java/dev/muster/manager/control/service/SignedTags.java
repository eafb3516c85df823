package dev.muster.manager.control.service;

import dev.muster.api.TrustRule;
import dev.muster.api.image.TrustRules;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.service.ImageResolver.Resolved;
import java.util.Optional;

/** Looks up the tags of images that must be signed. Only a digest has a signature, so they never stay unpinned. */
record SignedTags(ImageResolver resolver) {
    Optional<TrustRule> rule(String image) {
        return image.contains("@") ? Optional.empty() : resolver.trustRule(image);
    }

    /** Empty for other images. Throws {@link ControlFailure} if the registry gives no digest. */
    Optional<Resolved> resolve(String image, String registryAuth) {
        return rule(image).map(rule -> {
            var resolution = resolver.localId(image).isPresent()
                    ? new ImageResolver.Missing(
                            "it was tagged, loaded or built on this manager. Push and sign it, or pull the registry's"
                                    + " image")
                    : resolver.resolve(image, registryAuth);
            return switch (resolution) {
                case Resolved resolved -> resolved;
                case ImageResolver.Missing(String reason) -> throw refusal(rule, image, reason);
                case ImageResolver.Refused(String reason) -> throw refusal(rule, image, reason);
                case ImageResolver.Unresolved(String reason) -> throw refusal(rule, image, reason);
            };
        });
    }

    private static ControlFailure refusal(TrustRule rule, String image, String reason) {
        return ControlFailure.invalid(TrustRules.refusal(rule, image, reason));
    }
}
