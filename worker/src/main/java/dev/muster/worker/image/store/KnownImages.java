package dev.muster.worker.image.store;

import dev.muster.worker.runtime.ImageHandle;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Caches the documents of recently used images, which never change. Starting another container of an image only asks
 * containerd whether the image is still unpacked, and concurrent starts ask only once. Thread safe.
 */
public final class KnownImages {

    private static final int LIMIT = 256;

    /** Writing "last used" costs a disk flush; the collector's grace is far longer than this. */
    private static final Duration TOUCH_INTERVAL = Duration.ofMinutes(10);

    /** How long an image that was seen is assumed to be present. If it is gone, creating the container fails. */
    private static final Duration PRESENCE_TTL = Duration.ofSeconds(1);

    private final SequencedMap<String, ImageHandle> byName = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<String, Instant> touched = new HashMap<>();
    private final Map<String, Instant> seen = new HashMap<>();

    /** The cached image with this name (registry and repository) and digest. */
    public synchronized Optional<ImageHandle> find(String name, String digest) {
        return Optional.ofNullable(byName.get(name + "@" + digest));
    }

    public synchronized ImageHandle remember(ImageHandle handle) {
        byName.put(handle.name(), handle);
        if (byName.size() > LIMIT) {
            String digest = byName.pollFirstEntry().getValue().digest();
            touched.remove(digest);
            seen.remove(digest);
        }
        return handle;
    }

    /** The image is being removed. */
    public synchronized void forget(String digest) {
        byName.values().removeIf(image -> image.digest().equals(digest));
        touched.remove(digest);
        seen.remove(digest);
    }

    /** True if the image's last use was not recorded recently. It then counts as recorded. */
    public synchronized boolean toBeTouched(String digest, Instant now) {
        Instant last = touched.get(digest);
        if (last != null && now.isBefore(last.plus(TOUCH_INTERVAL))) {
            return false;
        }
        touched.put(digest, now);
        return true;
    }

    /** Notes that the image is unpacked. */
    public synchronized void saw(String digest, Instant now) {
        seen.put(digest, now);
    }

    public synchronized boolean seenLately(String digest, Instant now) {
        Instant last = seen.get(digest);
        return last != null && !now.isBefore(last) && now.isBefore(last.plus(PRESENCE_TTL));
    }
}
