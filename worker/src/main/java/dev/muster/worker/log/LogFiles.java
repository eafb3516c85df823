package dev.muster.worker.log;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/**
 * The files of one log as one sequence of lines, up to where the log ended when this object was created. A position is
 * a file's number and an offset in that file. If a file is deleted meanwhile, its lines are skipped. One thread.
 */
final class LogFiles {
    /** Receives a line; returns false to stop. */
    @FunctionalInterface
    interface Visitor {
        boolean visit(LogLine line) throws IOException, InterruptedException;
    }

    /** Enough bits for the largest file. The file's number is in the higher bits, so positions increase with it. */
    private static final int OFFSET_BITS = 40;

    private static final long OFFSETS = (1L << OFFSET_BITS) - 1;
    private static final int BLOCK_BYTES = 64 << 10;

    private final JsonLine json = new JsonLine();
    private final Path directory;
    private final SpooledLog.Extent extent;

    LogFiles(Path directory, SpooledLog.Extent extent) {
        this.directory = directory;
        this.extent = extent;
    }

    /** Where the next line will be written. */
    long end() {
        return position(extent.generation(), extent.length());
    }

    static long position(long generation, long offset) {
        return generation << OFFSET_BITS | offset;
    }

    static long generation(long position) {
        return position >>> OFFSET_BITS;
    }

    private List<Long> generations(long least, long greatest) throws IOException {
        return JsonLog.generations(directory).stream()
                .filter(each -> each >= least && each <= greatest)
                .toList();
    }

    /** Where the lines before a position end in a file. A user may have emptied it. */
    private long end(long position, long generation, RotatedFile file) throws IOException {
        long written = generation == extent.generation() ? extent.length() : OFFSETS;
        return Math.min(generation == generation(position) ? position & OFFSETS : written, file.length());
    }

    /**
     * Visits the lines between two positions. Returns the position at which to continue: after the last visited line.
     */
    long forwards(long from, long to, Visitor visitor) throws IOException, InterruptedException {
        for (long generation : generations(generation(from), generation(to))) {
            try (var file = RotatedFile.open(directory, generation)) {
                long begin = generation == generation(from) ? from & OFFSETS : 0;
                long end = end(to, generation, file);
                long stopped = forwards(file, generation, begin, end, visitor);
                if (stopped >= 0) {
                    return position(generation, stopped);
                }
            } catch (FileNotFoundException _) {
                // The file has been deleted meanwhile: the next one is now the oldest.
            }
        }
        return to;
    }

    /** Returns the offset at which the visitor stopped; negative if it did not stop. */
    private long forwards(RotatedFile file, long generation, long begin, long end, Visitor visitor)
            throws IOException, InterruptedException {
        byte[] rest = new byte[0];
        long at = begin;
        while (at < end) {
            giveWay();
            byte[] block = Arrays.copyOf(rest, rest.length + (int) Math.min(BLOCK_BYTES, end - at));
            file.read(at, block, rest.length, block.length - rest.length);
            long origin = at - rest.length;
            int lineBegin = 0;
            for (int i = rest.length; i < block.length; i++) {
                if (block[i] == '\n') {
                    var line = json.read(block, lineBegin, i - lineBegin, position(generation, origin + lineBegin));
                    lineBegin = i + 1;
                    if (!visitor.visit(line)) {
                        return origin + lineBegin;
                    }
                }
            }
            at = origin + block.length;
            rest = Arrays.copyOfRange(block, lineBegin, block.length);
        }
        return -1;
    }

    /** Visits the lines before a position, the last one first. */
    void backwards(long from, Visitor visitor) throws IOException, InterruptedException {
        for (long generation : generations(0, generation(from)).reversed()) {
            try (var file = RotatedFile.open(directory, generation)) {
                long end = end(from, generation, file);
                if (!backwards(file, generation, end, visitor)) {
                    return;
                }
            } catch (FileNotFoundException _) {
                return;
            }
        }
    }

    private boolean backwards(RotatedFile file, long generation, long end, Visitor visitor)
            throws IOException, InterruptedException {
        // The end of a line that starts in the previous block.
        byte[] rest = new byte[0];
        long at = end;
        while (at > 0) {
            giveWay();
            int size = (int) Math.min(BLOCK_BYTES, at);
            at -= size;
            byte[] block = new byte[size + rest.length];
            file.read(at, block, 0, size);
            System.arraycopy(rest, 0, block, size, rest.length);
            int lineEnd = block.length;
            for (int i = Math.min(size, block.length - 1) - 1; i >= 0; i--) {
                if (block[i] == '\n') {
                    long position = position(generation, at + i + 1);
                    if (!visitor.visit(json.read(block, i + 1, lineEnd - i - 1, position))) {
                        return false;
                    }
                    lineEnd = i + 1;
                }
            }
            rest = Arrays.copyOf(block, lineEnd);
        }
        return rest.length == 0 || visitor.visit(json.read(rest, 0, rest.length, position(generation, 0)));
    }

    /**
     * The position of the first line that is not early. Time never goes back in a log, so a binary search finds it in a
     * few reads.
     *
     * @param early true for all lines up to some line, false from there on
     */
    long seek(Predicate<LogLine> early) throws IOException, InterruptedException {
        long low = 0;
        for (long generation : generations(0, extent.generation())) {
            long begin = position(generation, 0);
            if (low > 0 && !isEarly(begin, early)) {
                break;
            }
            low = begin;
        }
        long high = end(generation(low));
        while (high - low > BLOCK_BYTES) {
            long middle = lineAfter(low + (high - low) / 2, high);
            if (middle < high && isEarly(middle, early)) {
                low = middle;
            } else {
                high = Math.min(middle, low + (high - low) / 2);
            }
        }
        return first(low, early);
    }

    private long first(long from, Predicate<LogLine> early) throws IOException, InterruptedException {
        long[] found = {end()};
        forwards(from, end(), line -> {
            if (early.test(line)) {
                return true;
            }
            found[0] = line.position();
            return false;
        });
        return found[0];
    }

    /** Whether a line begins there, and is early. */
    private boolean isEarly(long from, Predicate<LogLine> early) throws IOException, InterruptedException {
        boolean[] answer = {false};
        forwards(from, end(generation(from)), line -> {
            answer[0] = early.test(line);
            return false;
        });
        return answer[0];
    }

    private long end(long generation) throws IOException {
        try (var file = RotatedFile.open(directory, generation)) {
            return position(generation, end(end(), generation, file));
        } catch (FileNotFoundException _) {
            return position(generation, 0);
        }
    }

    long bytesFrom(long from) throws IOException {
        long bytes = 0;
        if (from < end()) {
            for (long generation : generations(generation(from), extent.generation())) {
                bytes += Math.max(0, end(generation) - Math.max(from, position(generation, 0)));
            }
        }
        return bytes;
    }

    /** The position of the first line that starts within the given number of bytes from the end. */
    long lineNearEnd(long bytes) throws IOException {
        long left = bytes;
        for (long generation : generations(0, extent.generation()).reversed()) {
            long end = end(generation);
            if ((end & OFFSETS) > left) {
                return lineAfter(end - left - 1, end);
            }
            left -= end & OFFSETS;
        }
        return 0;
    }

    /** Counts the lines between two positions, even beyond {@code end()}. */
    long lines(long from, long to) throws IOException {
        long lines = 0;
        byte[] block = new byte[BLOCK_BYTES];
        for (long generation : generations(generation(from), generation(to))) {
            try (var file = RotatedFile.open(directory, generation)) {
                long end = Math.min(to, position(generation, file.length()));
                for (long at = Math.max(from, position(generation, 0)); at < end; at += BLOCK_BYTES) {
                    int count = (int) Math.min(BLOCK_BYTES, end - at);
                    file.read(at & OFFSETS, block, 0, count);
                    for (int i = 0; i < count; i++) {
                        lines += block[i] == '\n' ? 1 : 0;
                    }
                }
            }
        }
        return lines;
    }

    /** The start of the first line after a position in a file; the limit if no line starts before the limit. */
    private long lineAfter(long from, long limit) throws IOException {
        try (var file = RotatedFile.open(directory, generation(from))) {
            byte[] block = new byte[BLOCK_BYTES];
            for (long at = from; at < limit; ) {
                int count = (int) Math.min(BLOCK_BYTES, limit - at);
                file.read(at & OFFSETS, block, 0, count);
                for (int i = 0; i < count; i++) {
                    if (block[i] == '\n') {
                        return at + i + 1;
                    }
                }
                at += count;
            }
            return limit;
        } catch (FileNotFoundException _) {
            return limit;
        }
    }

    /** A search through a long log never blocks, so it yields to other threads after each block. */
    @SuppressWarnings(
            "ThreadPriorityCheck") // nothing relies on it: it is a courtesy to the virtual threads of the daemon
    private static void giveWay() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        Thread.yield();
    }
}
