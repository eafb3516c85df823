package dev.muster.worker.log;

import java.io.IOException;
import java.time.Duration;

/**
 * One read of one container's log, from the start of the query to the end of the log, and further if the query follows.
 * If rotation deletes files before a slow reader reaches them, the reader continues with the oldest remaining file.
 */
final class JsonLogReading {

    /** Only a bug can cause a missed wakeup; lines are then delayed by this long. */
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final SpooledLog log;
    private final LogQuery query;
    private final LogSink sink;
    private boolean over;

    JsonLogReading(SpooledLog log, LogQuery query, LogSink sink) {
        this.log = log;
        this.query = query;
        this.sink = sink;
    }

    void run() throws IOException, InterruptedException {
        SpooledLog.Extent extent = log.extent();
        var files = new LogFiles(log.directory(), extent);
        LogSpan span = LogSpan.of(files, query);
        long limit = query.follow() ? Long.MAX_VALUE : span.limit();
        var filter = new HitFilter(
                query.search(),
                line -> line.position() < span.first() || (line.position() < limit && sink.accept(line)));
        long at = files.forwards(span.from(), query.follow() ? files.end() : span.to(), line -> take(filter, line));
        if (query.follow()) {
            sink.caughtUp();
        }
        while (query.follow() && !over) {
            boolean isLate = query.until().filter(log::isPast).isPresent();
            SpooledLog.Extent now = log.extent();
            if (now.equals(extent)) {
                if (extent.complete() || isLate) {
                    return;
                }
                log.awaitOther(extent, TIMEOUT.toNanos());
                now = log.extent();
            }
            extent = now;
            files = new LogFiles(log.directory(), extent);
            at = files.forwards(at, files.end(), line -> take(filter, line));
        }
    }

    private boolean take(HitFilter filter, LogLine line) throws IOException, InterruptedException {
        over = query.isTooLate(line) || (query.wants(line) && !filter.take(line));
        return !over;
    }
}
