package dev.muster.host;

import java.math.BigDecimal;
import java.time.Duration;

/** Writes durations for people. Pure. */
public final class DurationText {
    private static final long SECOND = 1_000_000_000;
    private static final int DAYS_IN_YEAR = 365;

    private DurationText() {}

    /** In words with a single unit, as in Docker's tables: {@code About an hour}. */
    public static String rough(Duration duration) {
        long seconds = Math.max(0, duration.toSeconds());
        long minutes = seconds / 60;
        // Hours are rounded to the nearest: 89 minutes are about an hour, 91 are two.
        long hours = Math.round(duration.toMinutes() / 60.0);
        if (seconds < 1) {
            return "Less than a second";
        }
        if (seconds == 1) {
            return "1 second";
        }
        if (seconds < 60) {
            return seconds + " seconds";
        }
        if (minutes == 1) {
            return "About a minute";
        }
        if (minutes < 60) {
            return minutes + " minutes";
        }
        if (hours == 1) {
            return "About an hour";
        }
        if (hours < 48) {
            return hours + " hours";
        }
        if (hours < 24 * 7 * 2) {
            return hours / 24 + " days";
        }
        if (hours < 24 * 30 * 2) {
            return hours / 24 / 7 + " weeks";
        }
        if (hours < 24 * 365 * 2) {
            return hours / 24 / 30 + " months";
        }
        return hours / 24 / 365 + " years";
    }

    /** A setting or a limit, in one unit: {@code 10 s}, {@code 5 min}. */
    public static String exact(Duration time) {
        if (time.toHours() >= 2 && time.equals(Duration.ofHours(time.toHours()))) {
            return time.toDays() >= 2 && time.toHoursPart() == 0 ? time.toDays() + " days" : time.toHours() + " h";
        }
        if (time.toSeconds() < 60) {
            return time.toMillis() % 1000 == 0 ? time.toSeconds() + " s" : time.toMillis() + " ms";
        }
        return time.toSeconds() % 60 == 0 ? time.toMinutes() + " min" : time.toSeconds() + " s";
    }

    /** Rounded down to one unit: {@code 11 min}. */
    public static String age(Duration age) {
        if (age.toSeconds() < 60) {
            return Math.max(0, age.toSeconds()) + " s";
        }
        if (age.toMinutes() < 60) {
            return age.toMinutes() + " min";
        }
        if (age.toHours() < 48) {
            return age.toHours() + " h";
        }
        return age.toDays() < 2 * DAYS_IN_YEAR ? age.toDays() + " days" : age.toDays() / DAYS_IN_YEAR + " years";
    }

    /** As Go prints it, and as stack files take it: {@code 1m30s}, {@code 1.5s}, {@code 100µs}, {@code 0s}. */
    public static String compact(Duration duration) {
        long nanos = duration.toNanos();
        if (nanos == 0) {
            return "0s";
        }
        String sign = nanos < 0 ? "-" : "";
        nanos = Math.abs(nanos);
        if (nanos < SECOND) {
            return sign
                    + (nanos < 1_000
                            ? nanos + "ns"
                            : nanos < 1_000_000 ? fraction(nanos, 3) + "µs" : fraction(nanos, 6) + "ms");
        }
        long seconds = nanos / SECOND;
        String rest = fraction(seconds % 60 * SECOND + nanos % SECOND, 9) + "s";
        if (seconds < 60) {
            return sign + rest;
        }
        long minutes = seconds / 60;
        rest = minutes % 60 + "m" + rest;
        return sign + (minutes < 60 ? rest : minutes / 60 + "h" + rest);
    }

    private static String fraction(long nanos, int digits) {
        return BigDecimal.valueOf(nanos, digits).stripTrailingZeros().toPlainString();
    }
}
