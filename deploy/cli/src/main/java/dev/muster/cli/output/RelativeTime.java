package dev.muster.cli.output;

import com.google.protobuf.Timestamp;
import dev.muster.api.Timestamps;
import dev.muster.host.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/** Formats times in a readable form: as an age in one unit, or as a point in time. */
public final class RelativeTime {

    private static final DateTimeFormatter TIME_FORMAT =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss").withZone(ZoneOffset.UTC);

    private RelativeTime() {}

    /** A point in time as Go prints it: {@code 2026-01-02 15:04:05.5 +0000 UTC}. */
    public static String stamp(Timestamp time) {
        String whole = TIME_FORMAT.format(Instant.ofEpochSecond(time.getSeconds()));
        String fraction = time.getNanos() == 0
                ? ""
                : String.format(".%09d", time.getNanos()).replaceAll("0+$", "");
        return whole + fraction + " +0000 UTC";
    }

    /** {@code 3 minutes ago}; empty for a time that was never set. */
    public static String ago(Timestamp time, Instant now) {
        if (time.getSeconds() == 0 && time.getNanos() == 0) {
            return "";
        }

        return DurationText.rough(Duration.between(Timestamps.instant(time), now)) + " ago";
    }
}
