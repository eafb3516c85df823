package dev.muster.manager.dashboard;

import dev.muster.api.LogMessage;
import dev.muster.api.log.LogOrder;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;

/**
 * Keeps the newest lines, without gaps, of all lines that nodes send in any order. Limited in number and bytes. One
 * thread.
 */
final class NewestLines {
    private static final Comparator<LogMessage> ORDER = Comparator.comparing(LogOrder::of, LogOrder.PLACES);

    private final int maxLines;
    private final long maxBytes;
    private final PriorityQueue<LogMessage> lines = new PriorityQueue<>(ORDER);
    private Optional<LogMessage> lastLeftOut = Optional.empty();
    private long bytes;
    private long taken;

    NewestLines(int maxLines, long maxBytes) {
        this.maxLines = maxLines;
        this.maxBytes = maxBytes;
    }

    void add(LogMessage line) {
        taken++;
        if (lastLeftOut.filter(last -> ORDER.compare(line, last) < 0).isPresent()) {
            return;
        }
        lines.add(line);
        bytes += line.getLine().size();
        while (lines.size() > maxLines || bytes > maxBytes) {
            LogMessage oldest = lines.remove();
            bytes -= oldest.getLine().size();
            lastLeftOut = Optional.of(oldest);
        }
    }

    /** From the oldest to the newest. */
    List<LogMessage> inOrder() {
        return lines.stream().sorted(ORDER).toList();
    }

    /** Whether older lines were dropped. */
    boolean leftOut() {
        return lastLeftOut.isPresent();
    }

    /** Whether the nodes may have older lines, because as many arrived as were requested. */
    boolean isFull() {
        return taken >= maxLines;
    }
}
