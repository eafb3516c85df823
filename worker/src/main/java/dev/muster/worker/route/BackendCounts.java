package dev.muster.worker.route;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Counts of answered requests. Pure.
 *
 * @param byClass in the order of {@link #CLASSES}
 * @param latencyMillis the mean time until the answer's head, of about the last thousand requests
 */
record BackendCounts(List<Long> byClass, double latencyMillis) {
    static final String COMMAND = "show stat -1 2 -1";
    static final List<String> CLASSES = List.of("1xx", "2xx", "3xx", "4xx", "5xx");
    static final BackendCounts NONE = new BackendCounts(Collections.nCopies(CLASSES.size(), 0L), 0);

    // The columns never move (HAProxy's management guide, section 9.1).
    private static final int FIRST_CLASS = 39;
    private static final int CONNECT_TIME = 59;
    private static final int RESPONSE_TIME = 60;

    /** Reads the answer to {@link #COMMAND}; by backend. */
    static Map<String, BackendCounts> parse(String csv) {
        return csv.lines()
                .skip(1)
                .map(line -> line.split(",", RESPONSE_TIME + 2))
                .filter(row -> row.length > RESPONSE_TIME && !row[FIRST_CLASS].isEmpty())
                .collect(Collectors.toMap(
                        row -> row[0],
                        row -> of(
                                i -> Long.parseLong(row[FIRST_CLASS + i]),
                                Double.parseDouble(row[CONNECT_TIME]) + Double.parseDouble(row[RESPONSE_TIME]))));
    }

    private static BackendCounts of(IntFunction<Long> count, double latencyMillis) {
        return new BackendCounts(
                IntStream.range(0, CLASSES.size()).mapToObj(count).toList(), latencyMillis);
    }

    long requests() {
        return byClass.stream().mapToLong(Long::longValue).sum();
    }

    long errors() {
        return byClass.getLast();
    }

    long redirectsAndRefusals() {
        return byClass.get(CLASSES.indexOf("3xx")) + byClass.get(CLASSES.indexOf("4xx"));
    }

    BackendCounts since(BackendCounts before) {
        return of(i -> Math.max(0, byClass.get(i) - before.byClass.get(i)), latencyMillis);
    }

    BackendCounts plus(BackendCounts other) {
        double millis = latencyMillis * requests() + other.latencyMillis * other.requests();
        return of(i -> byClass.get(i) + other.byClass.get(i), millis / Math.max(1, requests() + other.requests()));
    }
}
