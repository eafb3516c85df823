package dev.muster.api.log;

import dev.muster.api.LogMessage;
import dev.muster.api.LogPlace;
import dev.muster.api.LogSelector;
import dev.muster.api.Timestamps;
import java.util.Comparator;

/**
 * A total order of the log lines of all tasks. It lets a reader resume at a line even if other lines have the same
 * time. Pure.
 */
public final class LogOrder {
    /** By time, then by task, then by position in the task's log. */
    public static final Comparator<LogPlace> PLACES = Comparator.comparing(
                    (LogPlace place) -> Timestamps.instant(place.getTime()))
            .thenComparing(LogPlace::getTaskId)
            .thenComparing(LogPlace::getPosition, Long::compareUnsigned);

    private LogOrder() {}

    public static LogPlace of(LogMessage line) {
        return LogPlace.newBuilder()
                .setTime(line.getTimestamp())
                .setTaskId(line.getContext().getTaskId())
                .setPosition(line.getPosition())
                .build();
    }

    /** Whether the selector restricts services or tasks to nodes. */
    public static boolean isNarrowed(LogSelector selector) {
        return selector.getNodeIdsCount() > 0 && selector.getServiceIdsCount() + selector.getTaskIdsCount() > 0;
    }
}
