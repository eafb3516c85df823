package dev.muster.manager.dashboard;

import dev.muster.api.LogMessage;
import dev.muster.api.LogPlace;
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
    /** @param number counts in order of arrival, because agents of earlier versions send no positions */
    private record Line(LogPlace place, long number, LogMessage message) {}

    private static final Comparator<Line> ORDER =
            Comparator.comparing(Line::place, LogOrder.PLACES).thenComparingLong(Line::number);

    private final int maxLines;
    private final long maxBytes;
    private final PriorityQueue<Line> lines = new PriorityQueue<>(ORDER);
    private Optional<Line> lastLeftOut = Optional.empty();
    private long bytes;
    private long taken;

    NewestLines(int maxLines, long maxBytes) {
        this.maxLines = maxLines;
        this.maxBytes = maxBytes;
    }

    void add(LogMessage message) {
        var line = new Line(LogOrder.of(message), taken++, message);
        if (lastLeftOut.filter(last -> ORDER.compare(line, last) < 0).isPresent()) {
            return;
        }
        lines.add(line);
        bytes += message.getLine().size();
        while (lines.size() > maxLines || bytes > maxBytes) {
            Line oldest = lines.remove();
            bytes -= oldest.message().getLine().size();
            lastLeftOut = Optional.of(oldest);
        }
    }

    /** From the oldest to the newest. */
    List<LogMessage> inOrder() {
        return lines.stream().sorted(ORDER).map(Line::message).toList();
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
