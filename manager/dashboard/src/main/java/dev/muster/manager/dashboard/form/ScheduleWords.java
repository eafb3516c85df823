package dev.muster.manager.dashboard.form;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** Says a schedule in words, if it is hourly, daily, weekly or monthly. Pure. */
public final class ScheduleWords {
    /** In the order of cron's numbers. */
    public static final List<String> WEEKDAYS =
            List.of("Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday");

    private static final Map<String, String> NAMES =
            Map.of("@hourly", "0 * * * *", "@daily", "0 0 * * *", "@weekly", "0 0 * * 0", "@monthly", "0 0 1 * *");
    private static final Pattern SIMPLE = Pattern.compile(
            "([0-5]?\\d) (?:[*] [*] [*] [*]|([01]?\\d|2[0-3]) (?:[*] [*] ([*0-6])|([1-9]|1\\d|2[0-8]) [*] [*]))");

    private ScheduleWords() {}

    /** Such as {@code Every day at 03:30}. Any other schedule is returned as it is. */
    public static String of(String schedule) {
        var fields = SIMPLE.matcher(NAMES.getOrDefault(schedule, schedule));
        if (!fields.matches()) {
            return schedule;
        }
        int minute = Integer.parseInt(fields.group(1));
        if (fields.group(2) == null) {
            return minute == 0 ? "Every hour" : "Every hour at minute " + minute;
        }
        String at = String.format(Locale.ROOT, " at %02d:%02d", Integer.parseInt(fields.group(2)), minute);
        if (fields.group(4) != null) {
            return "Every month on day " + fields.group(4) + at;
        }
        return "Every " + (fields.group(3).equals("*") ? "day" : WEEKDAYS.get(Integer.parseInt(fields.group(3)))) + at;
    }
}
