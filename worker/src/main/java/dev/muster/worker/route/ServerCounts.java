package dev.muster.worker.route;

import dev.muster.api.CanaryCounts;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What one task did with the requests of one backend. Pure.
 *
 * @param successes its 1xx and 2xx answers
 * @param redirectsAndRefusals its 3xx and 4xx answers
 * @param failures its 5xx answers, and the last attempts that got no answer
 * @param retries the attempts that were repeated
 * @param redispatches the attempts that were repeated on another task
 * @param unsuccessful the attempts that have no complete answer below 500, or none yet
 * @param open the attempts that have not ended
 */
record ServerCounts(
        long successes,
        long redirectsAndRefusals,
        long failures,
        long retries,
        long redispatches,
        long unsuccessful,
        long open) {
    static final ServerCounts NONE = new ServerCounts(0, 0, 0, 0, 0, 0, 0);

    /** Stands for the name of a backend. */
    static final String ALL_BACKENDS = "-1";

    // The columns never move (HAProxy's management guide, section 9.1).
    private static final int SCUR = 4;
    private static final int STOT = 7;
    private static final int ECON = 13;
    private static final int ERESP = 14;
    private static final int WRETR = 15;
    private static final int WREDIS = 16;
    private static final int HRSP_1XX = 39;
    private static final int HRSP_2XX = 40;
    private static final int HRSP_3XX = 41;
    private static final int HRSP_4XX = 42;
    private static final int HRSP_5XX = 43;
    private static final int SRV_ABRT = 50;

    static String command(String backend) {
        return "show stat " + backend + " 4 -1";
    }

    /** Reads the answer to {@link #command}; by BACKEND/ADDRESS. */
    static Map<String, ServerCounts> parse(String csv) {
        return csv.lines()
                .skip(1)
                .map(line -> line.split(",", SRV_ABRT + 2))
                .filter(row -> row.length > SRV_ABRT && !row[HRSP_5XX].isEmpty())
                .collect(Collectors.toMap(row -> row[0] + "/" + row[1], ServerCounts::of));
    }

    private static ServerCounts of(String[] row) {
        return new ServerCounts(
                sum(row, HRSP_1XX, HRSP_2XX),
                sum(row, HRSP_3XX, HRSP_4XX),
                sum(row, HRSP_5XX, ECON, ERESP),
                sum(row, WRETR),
                sum(row, WREDIS),
                sum(row, STOT, SRV_ABRT) - sum(row, HRSP_2XX, HRSP_3XX, HRSP_4XX),
                sum(row, SCUR));
    }

    private static long sum(String[] row, int... columns) {
        return IntStream.of(columns)
                .mapToLong(column -> Long.parseLong(row[column]))
                .sum();
    }

    ServerCounts since(ServerCounts before) {
        return new ServerCounts(
                Math.max(0, successes - before.successes),
                Math.max(0, redirectsAndRefusals - before.redirectsAndRefusals),
                Math.max(0, failures - before.failures),
                Math.max(0, retries - before.retries),
                Math.max(0, redispatches - before.redispatches),
                Math.max(0, unsuccessful - before.unsuccessful + before.open),
                open);
    }

    CanaryCounts asTrial(boolean canary) {
        // HAProxy counts a refused connection in one of the two, and a dropped request in both.
        // Version 3 counts the latter as one more failure, but no attempt can fail twice.
        long errors = Math.min(unsuccessful, failures + Math.max(retries, redispatches));
        long attempts = successes + redirectsAndRefusals + errors;
        return canary
                ? CanaryCounts.newBuilder()
                        .setRequests(attempts)
                        .setErrors(errors)
                        .build()
                : CanaryCounts.newBuilder()
                        .setStableRequests(attempts)
                        .setStableErrors(errors)
                        .build();
    }
}
