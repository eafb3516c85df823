package dev.muster.api.log;

import dev.muster.api.LogMessage;
import dev.muster.api.Timestamps;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;

/**
 * Merges the lines of several sources by time: the tasks of a node, or the nodes of a cluster. The lines of one source
 * keep their order. The caller limits how many it adds. One thread.
 */
public final class LogMerge {
    /** The size of a message without its line. */
    private static final int OVERHEAD_BYTES = 128;

    private static final Comparator<LogMessage> BY_TIME = Comparator.comparing(
                    (LogMessage line) -> Timestamps.instant(line.getTimestamp()))
            .thenComparing(line -> line.getContext().getTaskId());

    private static final class Source {
        private final String name;
        private final Deque<LogMessage> lines = new ArrayDeque<>();
        private long bytes;

        private Source(String name) {
            this.name = name;
        }
    }

    /** Only the sources that have lines. */
    private final Map<String, Source> sources = new HashMap<>();

    private final PriorityQueue<Source> byFirstLine =
            new PriorityQueue<>(Comparator.comparing(source -> source.lines.getFirst(), BY_TIME));
    private final Set<String> expected = new HashSet<>();

    /** The expected sources that have no line here. */
    private int missing;

    private long bytes;

    public static int bytes(LogMessage line) {
        return line.getLine().size() + OVERHEAD_BYTES;
    }

    /** Says whether the source may still have older lines, so that the others wait for its next one. */
    public void expect(String source, boolean more) {
        boolean changed = more ? expected.add(source) : expected.remove(source);
        if (changed && !sources.containsKey(source)) {
            missing += more ? 1 : -1;
        }
    }

    public boolean expectsAny() {
        return !expected.isEmpty();
    }

    public void add(String name, LogMessage line) {
        var source = sources.computeIfAbsent(name, Source::new);
        source.lines.addLast(line);
        source.bytes += bytes(line);
        bytes += bytes(line);
        if (source.lines.size() == 1) {
            byFirstLine.add(source);
            missing -= expected.contains(name) ? 1 : 0;
        }
    }

    /** Whether there is a line before which no other can come. */
    public boolean isReady() {
        return missing == 0 && !sources.isEmpty();
    }

    /** Takes the oldest line that is here, ready or not. There must be one. */
    public LogMessage take() {
        var source = byFirstLine.remove();
        var line = source.lines.removeFirst();
        source.bytes -= bytes(line);
        bytes -= bytes(line);
        if (source.lines.isEmpty()) {
            sources.remove(source.name);
            missing += expected.contains(source.name) ? 1 : 0;
        } else {
            byFirstLine.add(source);
        }
        return line;
    }

    /** The size of all lines that are here. */
    public long bytes() {
        return bytes;
    }

    public long bytesOf(String name) {
        var source = sources.get(name);
        return source == null ? 0 : source.bytes;
    }
}
