package dev.muster.worker.log;

import dev.muster.api.LogStream;
import java.util.EnumMap;
import java.util.Map;

/** Joins the parts of long lines. A line has the time of its first part and the position of its last. One thread. */
public final class WholeLines implements LogSink {
    /** Longer lines stay in parts, so that each fits into a message. */
    private static final int MAX_BYTES = 1 << 20;

    private final LogSink sink;
    private final Map<LogStream, LogLine> unfinished = new EnumMap<>(LogStream.class);

    public WholeLines(LogSink sink) {
        this.sink = sink;
    }

    @Override
    public boolean accept(LogLine part) throws InterruptedException {
        // A search has skipped the rest of what was begun.
        if (part.role().apart() && !flush()) {
            return false;
        }
        var start = unfinished.remove(part.stream());
        var line = start == null
                ? part
                : new LogLine(
                        start.time(),
                        start.stream(),
                        start.bytes().concat(part.bytes()),
                        start.attributes(),
                        part.position(),
                        start.role());
        if (part.isContinued() && line.bytes().size() < MAX_BYTES) {
            unfinished.put(line.stream(), line);
            return true;
        }
        return sink.accept(line);
    }

    @Override
    public void caughtUp() {
        sink.caughtUp();
    }

    /** Passes on the lines whose end has not come. False if the sink wants no more. */
    public boolean flush() throws InterruptedException {
        boolean wanted = true;
        for (var line : unfinished.values()) {
            wanted = wanted && sink.accept(line);
        }
        unfinished.clear();
        return wanted;
    }
}
