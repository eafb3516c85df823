package dev.muster.worker.volume;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.muster.api.Ids;
import dev.muster.host.AtomicFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tells whether a kept volume still has just what its image has put there. That is no data: it binds no task, and the next image
 * replaces it. Thread-safe.
 */
final class ImageContent {
    /** Beside the content: the image and, once the copy is complete, the fingerprint of the files. */
    private static final String FILE = "as-in-image";

    /** A volume is looked at every few seconds. One with more entries than this is walked less often. */
    private static final int ENTRIES_PER_LOOK = 200;

    private final Map<Path, Integer> looksToSkip = new ConcurrentHashMap<>();

    private record Fingerprint(String hash, int entries, Instant lastChange) {}

    /** The image whose files the volume has; empty if it has others. */
    synchronized Optional<String> image(Path directory) throws IOException {
        doubt(directory);
        List<String> lines;
        try {
            lines = Files.readAllLines(directory.resolve(FILE));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
        if (lines.size() == 1) {
            // No container starts before the copy is complete.
            return Optional.of("");
        }
        var found = fingerprint(directory);
        if (lines.size() < 2
                || found.filter(now -> now.hash().equals(lines.get(1))).isEmpty()) {
            forget(directory);
            return Optional.empty();
        }
        looksToSkip.put(directory, found.orElseThrow().entries() / ENTRIES_PER_LOOK);
        return Optional.of(lines.getFirst());
    }

    /** The same for reports, from an earlier look if that was costly. */
    boolean isUnchanged(Path directory) throws IOException {
        return looksToSkip.computeIfPresent(directory, (_, left) -> left > 0 ? left - 1 : null) != null
                || image(directory).isPresent();
    }

    /** The next look is a real one. */
    void doubt(Path directory) {
        looksToSkip.remove(directory);
    }

    /** The volume has data, which needs no further look. */
    synchronized void forget(Path directory) throws IOException {
        doubt(directory);
        if (Files.exists(directory.resolve(FILE))) {
            AtomicFiles.delete(directory.resolve(FILE));
        }
    }

    /** Before the files are replaced. */
    synchronized void begin(Path directory) throws IOException {
        AtomicFiles.replaceWithoutSync(directory.resolve(FILE), "copying\n".getBytes(UTF_8));
    }

    /** Takes the present files as those of the image, unless one has changed after that time. */
    synchronized void complete(Path directory, String image, Instant notAfter) throws IOException {
        var found = fingerprint(directory).filter(now -> !now.lastChange().isAfter(notAfter));
        if (found.isPresent()) {
            AtomicFiles.replace(
                    directory.resolve(FILE), (image + "\n" + found.get().hash() + "\n").getBytes(UTF_8));
        } else {
            forget(directory);
        }
    }

    /** Every write changes a ctime, and no program can set that back. Empty if files vanish meanwhile. */
    private static Optional<Fingerprint> fingerprint(Path directory) throws IOException {
        long sum = 0;
        int entries = 0;
        var last = Instant.MIN;
        var content = directory.resolve(LocalVolumes.CONTENT);
        try (var paths = Files.walk(content)) {
            for (var each = paths.skip(1).iterator(); each.hasNext(); entries++) {
                var path = each.next();
                var changed =
                        ((FileTime) Files.getAttribute(path, "unix:ctime", LinkOption.NOFOLLOW_LINKS)).toInstant();
                sum += Long.parseUnsignedLong(
                        Ids.hash(content.relativize(path) + " " + changed).substring(0, 16), 16);
                last = changed.isAfter(last) ? changed : last;
            }
        } catch (NoSuchFileException | UncheckedIOException _) {
            return Optional.empty();
        }
        return Optional.of(new Fingerprint(Long.toHexString(sum), entries, last));
    }
}
