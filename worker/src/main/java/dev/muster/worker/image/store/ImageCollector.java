package dev.muster.worker.image.store;

import dev.muster.containerd.images.Image;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Removes images that no container uses, that no user has named, and that have not been requested for a while;
 * containerd's garbage collector then frees their layers. One pass per call; no thread of its own.
 */
public record ImageCollector(ImageRecords records) {
    /** Limits one pass, so that it never keeps the disk busy for long. */
    private static final int REMOVALS_PER_PASS = 50;

    /**
     * Makes one pass.
     *
     * @param inUse the names (of {@code ImageHandle}) that containers use, or that local tasks are about to use
     * @param grace how long an unused image stays
     * @return the names removed
     */
    public List<String> collect(Set<String> inUse, Duration grace) {
        List<Image> all = records.all();
        Set<String> needed = new HashSet<>();
        inUse.forEach(name -> needed.add(name.substring(name.indexOf('@') + 1)));
        for (Image each : all) {
            if (ImageRecords.held(each)) {
                needed.add(each.getTarget().getDigest());
            }
        }
        Instant before = records.now().minus(grace);
        List<String> removed = new ArrayList<>();
        for (Image each : all) {
            boolean unused = !needed.contains(each.getTarget().getDigest())
                    && lastUse(each).isBefore(before);
            if (unused && removed.size() < REMOVALS_PER_PASS) {
                records.remove(each.getName());
                removed.add(each.getName());
            }
        }
        if (!removed.isEmpty()) {
            records.collectNow();
        }
        return removed;
    }

    private static Instant lastUse(Image image) {
        try {
            return Instant.parse(image.getLabelsOrDefault(ImageRecords.LAST_USED, ""));
        } catch (DateTimeParseException e) {
            return Instant.ofEpochSecond(image.getUpdatedAt().getSeconds());
        }
    }
}
