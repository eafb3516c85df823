package dev.muster.worker.image.signature;

import dev.muster.api.TrustedKey;
import dev.muster.api.VerifiedSignature;
import dev.muster.api.image.ImageReference;
import dev.muster.api.image.TrustRules;
import dev.muster.oci.MediaTypes;
import dev.muster.worker.image.format.ImageDocuments;
import dev.muster.worker.image.registry.RegistryClient;
import dev.muster.worker.image.registry.RegistryPurpose;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** Verifies cosign's signatures at an image's registry. Thread-safe; blocks, and throws {@code ImageFailure}. */
public record ImageSignatures(RegistryClient registries) {
    private static final int MAX_PLATFORMS = 32;

    /** Verifies the image's digest or, if it has none, the digest that its tag has now. */
    public VerifiedSignature verify(ImageReference image, List<TrustedKey> keys, String registryAuth)
            throws InterruptedException {
        return verify(image, keys, registryAuth, RegistryPurpose.RESOLVE);
    }

    public VerifiedSignature verify(
            ImageReference image, List<TrustedKey> keys, String registryAuth, RegistryPurpose purpose)
            throws InterruptedException {
        var registry = registries.open(image, registryAuth, purpose);
        var digest = image.digest().isPresent() ? image.reference() : registry.digest(image.reference());
        return VerifiedSignature.newBuilder()
                .setRepository(TrustRules.repository(image))
                .setDigest(digest)
                .setKeyId(new SignatureSearch(registry, digest, keys).signer().getId())
                .build();
    }

    /** The digests of the configurations that a signature of this digest covers: one for each platform. */
    public List<String> configurations(ImageReference pinned, String registryAuth) throws InterruptedException {
        var registry = registries.open(pinned, registryAuth, RegistryPurpose.RESOLVE);
        var found = new ArrayList<String>();
        var unread = new ArrayDeque<>(List.of(pinned.digest().orElseThrow()));
        for (int read = 0; read <= MAX_PLATFORMS && !unread.isEmpty(); read++) {
            var document = registry.manifest(unread.remove());
            if (MediaTypes.isIndex(ImageDocuments.mediaType(document))) {
                ImageDocuments.index(document.bytes())
                        .forEach(entry -> unread.add(entry.descriptor().digest()));
            } else {
                ImageDocuments.imageConfiguration(document.bytes()).ifPresent(config -> found.add(config.digest()));
            }
        }
        return found;
    }
}
