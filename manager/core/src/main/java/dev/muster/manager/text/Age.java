package dev.muster.manager.text;

import dev.muster.host.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/**
 * A point in time for display: how long ago it was, and the exact time. A time of day ends in {@link #UTC}, by which the
 * dashboard's {@code times.js} finds it and shows it in the reader's zone.
 */
public record Age(Instant at, Instant now) {
    /** The no-break space tells these times from any in users' text, which pages must not change. */
    public static final String UTC = "\u00a0UTC";

    private static final DateTimeFormatter CLOCK =
            DateTimeFormatter.ofPattern("HH:mm:ss").withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter DAY =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm").withZone(ZoneOffset.UTC);

    private static final DateTimeFormatter MINUTE =
            DateTimeFormatter.ofPattern("HH:mm").withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("d MMM yyyy", Locale.ENGLISH).withZone(ZoneOffset.UTC);

    /** {@code 11 min}. */
    public String text() {
        return DurationText.age(Duration.between(at, now));
    }

    /** In two units, for a loss, which must not look half as large as it is: {@code 1 min 48 s}. */
    public String span() {
        var time = Duration.between(at, now);
        var unit = time.toHours() >= 48 ? ChronoUnit.DAYS : time.toHours() > 0 ? ChronoUnit.HOURS : ChronoUnit.MINUTES;
        var rest = time.minus(time.truncatedTo(unit));
        return time.toMinutes() > 0 && rest.toSeconds() > 0 ? text() + " " + DurationText.age(rest) : text();
    }

    /** The time left until a future moment: {@code 80 days}. */
    public String ahead() {
        return DurationText.age(Duration.between(now, at));
    }

    /** For the end of a validity: {@code ends in 80 days}, {@code ended 2 h ago}. */
    public String ends() {
        return at.isAfter(now) ? "ends in " + ahead() : "ended " + text() + " ago";
    }

    /** The time of day, with the date if that was not today. */
    public String clock() {
        return (isToday() ? CLOCK : DAY).format(at) + UTC;
    }

    /** For sentences: as {@link #minute}, but only the day in UTC if that is two days away or more. */
    public String dateTime() {
        return Duration.between(at, now).abs().toDays() < 2 ? minute() : DATE.format(at);
    }

    /** As {@link #clock}, with a precision of one minute. */
    public String minute() {
        return (isToday() ? MINUTE : DAY).format(at) + UTC;
    }

    /** As {@link #clock}, in ASCII: for texts that also go to terminals and notifications. */
    public String plainClock() {
        return clock().replace(UTC, " UTC");
    }

    /** As {@link #minute}, in ASCII. */
    public String plainMinute() {
        return minute().replace(UTC, " UTC");
    }

    /** For the {@code datetime} attribute. */
    public String exact() {
        return at.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private boolean isToday() {
        return at.truncatedTo(ChronoUnit.DAYS).equals(now.truncatedTo(ChronoUnit.DAYS));
    }
}
