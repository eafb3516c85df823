package dev.muster.worker.image;

import dev.muster.api.image.ImageReference;
import dev.muster.worker.runtime.ImageHandle;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The images that this node keeps because tasks of other nodes may fail over to it. In memory only. Thread-safe. */
public final class StandbyImages {
    private record Key(String revisionId, ImageReference reference) {}

    private final Map<Key, ImageHandle> kept = new ConcurrentHashMap<>();

    public void keep(String revisionId, ImageReference reference, ImageHandle image) {
        kept.put(new Key(revisionId, reference), image);
    }

    public void release(String revisionId) {
        kept.keySet().removeIf(key -> key.revisionId().equals(revisionId));
    }

    /** With their digests. */
    public List<String> names() {
        return kept.values().stream().map(ImageHandle::name).toList();
    }

    /** The reference with the digest that is kept for it. With a tag alone, a failover would wait for the registry. */
    public Optional<ImageReference> pinned(String revisionId, ImageReference reference) {
        return Optional.ofNullable(kept.get(new Key(revisionId, reference)))
                .filter(image -> image.name().equals(reference.name() + "@" + image.digest()))
                .map(image -> reference.withDigest(image.digest()));
    }
}
