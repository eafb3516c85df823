package dev.muster.manager.control.service;

import dev.muster.api.Platform;
import dev.muster.api.TrustRule;
import dev.muster.manager.image.registry.RegistryAccess;
import dev.muster.manager.image.registry.Signatures;
import java.util.List;
import java.util.Optional;

/**
 * Asks an image's registry which digest its tag stands for now. A boundary: the daemon gives the worker's registry
 * client; tests give a map. Blocks, with its own timeout.
 */
@FunctionalInterface
public interface ImageResolver {
    /**
     * The image's digest, if its registry provides it.
     *
     * @param image as the spec names it
     * @param registryAuth the X-Registry-Auth form of the credentials; empty: anonymous
     */
    Resolution resolve(String image, String registryAuth);

    /** The same without platforms, by a HEAD request, which registries do not count as a pull. */
    default Resolution head(String image, String registryAuth) {
        return resolve(image, registryAuth);
    }

    /** The id of the image that has this name on this host from tag, load or import. */
    default Optional<String> localId(String image) {
        return Optional.empty();
    }

    /** The cluster's own image with this name or digest. */
    default Optional<Shared> shared(String image) {
        return Optional.empty();
    }

    /** How logins are checked at the same registries. */
    default RegistryAccess access() {
        return RegistryAccess.NONE;
    }

    /** How signatures are verified at the same registries. */
    default Signatures signatures() {
        return Signatures.NONE;
    }

    /** The rule by which the image must be signed. */
    default Optional<TrustRule> trustRule(String image) {
        return Optional.empty();
    }

    /** A shared image, and the sentence that tells the user about it. */
    record Shared(Resolved resolved, String note) {}

    sealed interface Resolution {}

    /**
     * The registry returned the digest.
     *
     * @param pinned the image with its digest: {@code nginx:alpine@sha256:…}
     * @param platforms the platforms that the image was built for; empty if not known
     */
    record Resolved(String pinned, List<Platform> platforms) implements Resolution {
        public Resolved {
            platforms = List.copyOf(platforms);
        }
    }

    /**
     * The registry answered that there is no such image, so no node will find it there.
     *
     * @param reason names the image and the registry
     */
    record Missing(String reason) implements Resolution {}

    /** The registry wants other credentials. The image is used by its tag: nodes may have it, or have a mirror. */
    record Refused(String reason) implements Resolution {}

    /** The registry gave no answer. The image is used by its tag, and each node that cannot pull it reports that. */
    record Unresolved(String reason) implements Resolution {}
}
