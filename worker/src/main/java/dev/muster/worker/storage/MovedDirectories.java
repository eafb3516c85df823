package dev.muster.worker.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.muster.host.Program;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Scanner;
import java.util.SequencedMap;
import java.util.function.ObjLongConsumer;
import java.util.stream.LongStream;
import java.util.zip.CRC32C;

/**
 * Notices when a directory of a volume appears at a new path. The files in it keep all their times, although they may now
 * stand where other files of the same size and time were. Takes eight bytes for each directory. Thread-safe.
 */
final class MovedDirectories {
    /** With more than this, all files count as changed: their names would not fit on a command line. */
    private static final int MAX_NAMED = 1000;

    private final Path content;
    private final Instant first;

    /** The hashes of each directory's inode and path at the last look, sorted. */
    private long[] places;

    /** When each inode was last noticed at a new path, oldest first. */
    private final SequencedMap<String, Instant> moved = new LinkedHashMap<>();

    /** Directories that were noticed up to this time are no longer in {@link #moved}. */
    private Instant forgotten = Instant.MIN;

    MovedDirectories(Path content, Instant now) throws InterruptedException {
        this.content = content;
        this.first = now;
        this.places = look((_, _) -> {});
    }

    /** Nothing is known of the time before. */
    Instant first() {
        return first;
    }

    /** The inodes of the directories that may have moved after that time; empty if there are too many. */
    synchronized Optional<List<String>> since(Instant since, Instant now) throws InterruptedException {
        var before = places;
        places = look((inode, place) -> {
            if (Arrays.binarySearch(before, place) < 0) {
                moved.putLast(inode, now);
                if (moved.size() > MAX_NAMED) {
                    forgotten = moved.pollFirstEntry().getValue();
                }
            }
        });
        if (!forgotten.isBefore(since)) {
            return Optional.empty();
        }
        return Optional.of(moved.entrySet().stream()
                .filter(one -> !one.getValue().isBefore(since))
                .map(Map.Entry::getKey)
                .toList());
    }

    /** A directory may be deleted during the search: that is not an error. */
    private long[] look(ObjLongConsumer<String> each) throws InterruptedException {
        var found = LongStream.builder();
        var hash = new CRC32C();
        // A path may have any bytes. With its parent, each directory below gets a new one.
        var running = new Program("find", content.toString(), "-type", "d", "-printf", "%i/%P\\0").start();
        try (running;
                var in = new Scanner(running.output(), ISO_8859_1).useDelimiter("\0")) {
            while (in.hasNext()) {
                var entry = in.next();
                hash.reset();
                hash.update(entry.getBytes(ISO_8859_1));
                long place = hash.getValue() << Integer.SIZE | Integer.toUnsignedLong(entry.hashCode());
                found.add(place);
                each.accept(entry.substring(0, Math.max(0, entry.indexOf('/'))), place);
            }
            var _ = running.await();
        }
        return found.build().sorted().toArray();
    }
}
