package dev.muster.manager.control.image;

import dev.muster.api.ClusterLogin;
import dev.muster.api.SharedImage;
import dev.muster.api.TrustRule;
import dev.muster.api.image.ImageReference;
import dev.muster.api.image.TrustRules;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.image.registry.Signatures;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.TrustedImages;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The signed image that a registry has under a name that is being shared. Managers write their own manifests, so the
 * shared image has another digest. It is the same image if it has the same configurations, which name the layers.
 */
record SignedOriginal(ImageReference name, TrustRule rule, Signatures.Signed signed) {
    /** Of one image, for different repositories and keys. The oldest goes first. */
    private static final int MAX_SIGNATURES = 32;

    /** Asks the registry, and refuses the name if no signed image has it. Empty if the name needs no signature. */
    static Optional<SignedOriginal> require(ClusterState state, ImageReference name, Signatures signatures) {
        return TrustedImages.ruleFor(state, name.toString()).map(rule -> {
            var login = state.loginFor(name.toString()).map(ClusterLogin::getAuth);
            return switch (signatures.verify(new Signatures.Question(name, rule, login, ""))) {
                case Signatures.Signed signed -> new SignedOriginal(name, rule, signed);
                case Signatures.Unsigned(String reason) -> throw refusal(name, rule, reason);
            };
        });
    }

    /** The registry is not asked: a signature there is that of an earlier build. */
    static void refuseNewBuild(ClusterState state, ImageReference name) {
        TrustedImages.ruleFor(state, name.toString()).ifPresent(rule -> {
            throw ControlFailure.precondition(TrustRules.refusal(
                    rule,
                    name.toString(),
                    "a new build must be pushed, and signed with `cosign sign`, before it can be shared or run"));
        });
    }

    boolean covers(SharedImage image) {
        return signed.configs().containsAll(image.getConfigsList());
    }

    void requireCovers(SharedImage image) {
        if (!covers(image)) {
            throw refusal(name, rule, "the signed image of this name is a different one");
        }
    }

    /** With the signature, so that deploys and rollbacks need no registry. */
    SharedImage notedOn(SharedImage image) {
        var newestFirst = Stream.concat(Stream.of(signed.signature()), image.getSignaturesList().stream());
        return image.toBuilder()
                .clearSignatures()
                .addAllSignatures(newestFirst.distinct().limit(MAX_SIGNATURES).toList())
                .build();
    }

    private static ControlFailure refusal(ImageReference name, TrustRule rule, String reason) {
        return ControlFailure.precondition(TrustRules.refusal(
                rule, name.toString(), "it can be shared only after it is pushed and signed: " + reason));
    }
}
