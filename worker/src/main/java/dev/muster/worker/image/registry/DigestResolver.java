package dev.muster.worker.image.registry;

import dev.muster.api.Platform;
import dev.muster.api.image.ImageReference;
import dev.muster.worker.image.format.Document;
import dev.muster.worker.image.format.ImagePlatform;
import dev.muster.worker.image.format.IndexSearch;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Resolves a reference to a digest at its registry, so that all replicas run the same image. The registry is asked each
 * time, but a manifest's platforms are cached. Thread safe; needs no container runtime.
 */
public final class DigestResolver {
    private static final int KNOWN_LIMIT = 1024;

    private final RegistryClient registries;

    /** Platforms by the digest of the manifest or index that names them; the least used are forgotten first. */
    private final Map<String, List<Platform>> known = Collections.synchronizedMap(new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, List<Platform>> eldest) {
            return size() > KNOWN_LIMIT;
        }
    });

    public DigestResolver(RegistryClient registries) {
        this.registries = registries;
    }

    /**
     * Pins a reference to a digest.
     *
     * @param registryAuth an X-Registry-Auth value, or ""
     * @throws ImageFailure if the registry cannot resolve it
     */
    public ResolvedImage resolve(ImageReference ref, String registryAuth) throws InterruptedException {
        RegistryRepository registry = registries.open(ref, registryAuth, RegistryPurpose.RESOLVE);
        Document document = registry.manifest(ref.reference());
        String digest = ref.digest().orElse(document.digest());
        List<Platform> platforms = known.get(document.digest());
        if (platforms == null) {
            platforms = platforms(registry, document);
            known.put(document.digest(), platforms);
        }
        return new ResolvedImage(ref.withDigest(digest), document.mediaType(), document.bytes().length, platforms);
    }

    /** Pins a tag by a HEAD request, if the registry answers one. */
    public ImageReference head(ImageReference ref, String registryAuth) throws InterruptedException {
        return ref.withDigest(
                registries.open(ref, registryAuth, RegistryPurpose.RESOLVE).digest(ref.reference()));
    }

    /** The node platforms that can run the image. amd64 nodes also run images for 386, and arm64 nodes those for arm. */
    private static List<Platform> platforms(RegistryRepository registry, Document document)
            throws InterruptedException {
        Set<Platform> result = new LinkedHashSet<>();
        for (ImagePlatform each : new IndexSearch<>(registry).platforms(document)) {
            result.add(each.described());
        }
        if (result.contains(ImagePlatform.of("linux", "386", "").described())) {
            result.add(ImagePlatform.of("linux", "amd64", "").described());
        }
        if (result.contains(ImagePlatform.of("linux", "arm", "").described())) {
            result.add(ImagePlatform.of("linux", "arm64", "").described());
        }
        return List.copyOf(result);
    }
}
