package dev.muster.api.node;

import dev.muster.api.ClockOffset;
import dev.muster.host.DurationText;
import java.time.Duration;

/** The rules for a {@link ClockOffset} that nodes and managers share. Pure. */
public final class ClockOffsets {
    /** Far more than any time service leaves, and less than the shortest delays that compare two hosts' times. */
    public static final Duration TOLERANCE = Duration.ofSeconds(10);

    public static final String FIX =
            "Compare the hosts with timedatectl, and correct the wrong one: timedatectl set-ntp true";

    private ClockOffsets() {}

    /** Whether a new measurement is worth a write or a line in the log. */
    public static boolean differ(long known, long measured) {
        return (known == 0) != (measured == 0)
                || Math.abs(known - measured) > Math.max(TOLERANCE.toSeconds(), Math.abs(known) / 10);
    }

    /** Whether hosts may refuse each other's certificates, which are backdated by an hour. */
    public static boolean breaksTls(long seconds) {
        return Math.abs(seconds) >= Duration.ofHours(1).toSeconds();
    }

    /** {@code 5 min ahead of}, {@code 3 days behind}. */
    public static String text(long seconds) {
        // So that a second less than three days is not "2 days".
        var size = Duration.ofSeconds(Math.abs(seconds) + (Math.abs(seconds) < 60 ? 0 : 5));
        return DurationText.age(size) + (seconds > 0 ? " ahead of" : " behind");
    }
}
