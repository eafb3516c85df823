package dev.muster.manager.dashboard.view.logs;

import dev.muster.api.text.SyntaxFailure;
import dev.muster.stack.grammar.Moment;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;

/** A time that a user types into a page: any format that the command accepts, or a time in UTC as pages write it. Pure. */
final class LogTime {
    private static final String CLOCK = "([01][0-9]|2[0-3]):[0-5][0-9](:[0-5][0-9])?";

    private LogTime() {}

    /** @throws SyntaxFailure if the text is not a time */
    static Instant parse(String text, Instant now) {
        if (text.matches("[0-9-]{10} " + CLOCK + "\\hUTC")) {
            return Moment.parse(text.replaceFirst("\\hUTC", "").replace(' ', 'T'), now);
        }
        if (!text.matches(CLOCK)) {
            return Moment.parse(text, now);
        }
        Instant today = LocalTime.parse(text)
                .atDate(now.atOffset(ZoneOffset.UTC).toLocalDate())
                .toInstant(ZoneOffset.UTC);
        return today.isAfter(now) ? today.minus(1, ChronoUnit.DAYS) : today;
    }

    /** {@code since 02:12}, {@code in the last 1h}. */
    static String since(String text) {
        return isAge(text) ? "in the last " + text : "since " + text;
    }

    /** {@code until 02:12}, {@code until 1h ago}. */
    static String until(String text) {
        return "until " + text + (isAge(text) ? " ago" : "");
    }

    private static boolean isAge(String text) {
        return text.matches("([0-9.]+[a-zµ]+)+");
    }
}
