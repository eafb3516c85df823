package dev.muster.worker.agent;

import dev.muster.api.LogOptions;
import dev.muster.api.LogPlace;
import dev.muster.api.Timestamps;
import dev.muster.api.log.LogPattern;
import dev.muster.worker.log.LogQuery;
import java.util.Optional;
import java.util.OptionalLong;

/** Translates a manager's log options into a query for the log of one task. Pure. */
final class TaskLogQuery {
    /** The limit for context lines. More would amount to the whole log. */
    private static final int MAX_AROUND = 100;

    private TaskLogQuery() {}

    /** @throws IllegalArgumentException if the options are invalid */
    static LogQuery of(LogOptions options, String taskId) {
        var query = new LogQuery(
                options.getStdout(),
                options.getStderr(),
                options.getFollow(),
                options.hasTail() && options.getTail() >= 0 ? OptionalLong.of(options.getTail()) : OptionalLong.empty(),
                options.hasSince() ? Optional.of(Timestamps.instant(options.getSince())) : Optional.empty(),
                options.hasUntil() ? Optional.of(Timestamps.instant(options.getUntil())) : Optional.empty());
        if (!options.getPattern().isEmpty()) {
            query = query.searching(
                    LogPattern.of(options.getPattern()), Math.clamp(options.getAround(), 0, MAX_AROUND));
        }
        if (options.hasBefore()) {
            query = query.before(mark(options.getBefore(), taskId));
        }
        var last = options.getAfterList().stream()
                .filter(place -> place.getTaskId().equals(taskId))
                .mapToLong(LogPlace::getPosition)
                .max();
        return last.isPresent() ? query.after(last.getAsLong()) : query;
    }

    /**
     * Converts a position in the merged log into one in this task's log. Lines with equal times are ordered by task.
     */
    private static LogQuery.Mark mark(LogPlace place, String taskId) {
        int order = taskId.compareTo(place.getTaskId());
        long position = order == 0 ? place.getPosition() : order < 0 ? Long.MAX_VALUE : 0;
        return new LogQuery.Mark(Timestamps.instant(place.getTime()), position);
    }
}
