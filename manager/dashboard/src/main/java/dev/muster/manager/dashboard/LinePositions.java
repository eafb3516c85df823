package dev.muster.manager.dashboard;

import dev.muster.api.LogPlace;
import dev.muster.api.Timestamps;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Encodes the positions of log lines as text that sorts in the same order, so that the browser can compare them. Pure.
 */
final class LinePositions {
    private static final Pattern TEXT = Pattern.compile("([0-9]{12})\\.([0-9]{9})~([0-9a-z]{0,64})~([0-9]{19})");

    private LinePositions() {}

    static String text(LogPlace place) {
        return String.format(
                Locale.ROOT,
                "%012d.%09d~%s~%019d",
                place.getTime().getSeconds(),
                place.getTime().getNanos(),
                place.getTaskId(),
                place.getPosition());
    }

    /** Empty if the text is not a valid position. */
    static Optional<LogPlace> parse(String text) {
        var parts = TEXT.matcher(text);
        if (!parts.matches() || parts.group(4).compareTo(Long.toString(Long.MAX_VALUE)) > 0) {
            return Optional.empty();
        }
        var time = Instant.ofEpochSecond(Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2)));
        return Optional.of(LogPlace.newBuilder()
                .setTime(Timestamps.of(time))
                .setTaskId(parts.group(3))
                .setPosition(Long.parseLong(parts.group(4)))
                .build());
    }
}
