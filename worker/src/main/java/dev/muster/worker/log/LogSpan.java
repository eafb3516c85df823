package dev.muster.worker.log;

import java.io.IOException;

/**
 * The part of a log that holds the lines of a query. Reading starts a little before the first wanted line and ends a
 * little after the last one, because a match outside the range can have context lines inside it.
 *
 * @param from where to read from
 * @param first the lowest position that is wanted
 * @param limit positions from here on are not wanted
 * @param to where to read to
 */
record LogSpan(long from, long first, long limit, long to) {

    static LogSpan of(LogFiles files, LogQuery query) throws IOException, InterruptedException {
        long limit = files.end();
        long to = limit;
        if (query.before().isPresent()) {
            limit = files.seek(query.before().get()::isAfter);
            to = past(files, query, limit);
        } else if (query.until().isPresent()) {
            limit = files.seek(line -> !query.isTooLate(line));
            to = limit;
        }
        if (query.after().isPresent()) {
            long last = query.after().getAsLong();
            return new LogSpan(ahead(files, query, Math.min(last, files.end())), last + 1, limit, to);
        }
        if (query.tail().isPresent()) {
            long first = tail(files, query, limit, to);
            return new LogSpan(ahead(files, query, first), first, limit, to);
        }
        long first = query.since().isPresent() ? files.seek(query::isTooEarly) : 0;
        return new LogSpan(first, first, limit, to);
    }

    /**
     * The position after the following lines whose context, if they match, would reach back before the given position.
     */
    private static long past(LogFiles files, LogQuery query, long position) throws IOException, InterruptedException {
        int[] left = {query.around()};
        return left[0] == 0
                ? position
                : files.forwards(position, files.end(), line -> !query.wants(line) || --left[0] > 0);
    }

    /** Like {@code past}, in the other direction. */
    private static long ahead(LogFiles files, LogQuery query, long position) throws IOException, InterruptedException {
        int[] left = {query.around()};
        long[] begin = {position};
        if (left[0] > 0) {
            files.backwards(position, line -> {
                begin[0] = line.position();
                return !query.isTooEarly(line) && (!query.wants(line) || --left[0] > 0);
            });
        }
        return begin[0];
    }

    /** The position at which the query's tail starts. */
    private static long tail(LogFiles files, LogQuery query, long limit, long to)
            throws IOException, InterruptedException {
        long[] left = {query.tail().orElseThrow()};
        long[] begin = {limit};
        if (left[0] == 0) {
            return limit;
        }
        // A long line counts once, with all its parts. A search sees each part alone.
        boolean whole = query.search().isEmpty();
        var filter = new HitFilter(query.search(), line -> {
            boolean counts = !whole || !line.isContinued() || begin[0] == limit;
            if (counts && left[0] == 0) {
                return false;
            }
            if (line.position() < limit) {
                begin[0] = line.position();
                left[0] -= counts ? 1 : 0;
            }
            return whole || left[0] > 0;
        });
        files.backwards(to, line -> !query.isTooEarly(line) && (!query.wants(line) || filter.take(line)));
        return begin[0];
    }
}
