package dev.muster.manager.image.registry;

import dev.muster.api.TrustRule;
import dev.muster.api.VerifiedSignature;
import dev.muster.api.image.ImageReference;
import java.util.List;
import java.util.Optional;

/** Verifies an image's signature at its registry. A boundary. Blocks, with its own time limit. */
@FunctionalInterface
public interface Signatures {
    /** For a manager without a registry client. */
    Signatures NONE = _ -> new Unsigned("this manager has no registry client");

    Answer verify(Question question);

    /**
     * Asks whether a key of the rule has signed the image.
     *
     * @param login the cluster's credentials, which are tried before {@code auth}
     */
    record Question(ImageReference image, TrustRule rule, Optional<String> login, String auth) {}

    sealed interface Answer {}

    /** Only for an image without a digest, {@code configs} has the digests of its platforms' configurations. */
    record Signed(VerifiedSignature signature, List<String> configs) implements Answer {}

    /** Also if the registry does not answer. */
    record Unsigned(String reason) implements Answer {}
}
