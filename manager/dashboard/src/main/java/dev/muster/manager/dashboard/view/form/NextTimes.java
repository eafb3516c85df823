package dev.muster.manager.dashboard.view.form;

import dev.muster.api.text.SyntaxFailure;
import dev.muster.manager.service.schedule.ScheduledJobs;
import dev.muster.manager.text.Age;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The next times of a schedule, as the managers compute them. Pure. */
public record NextTimes(String zone, List<Time> times) {
    private static final int COUNT = 3;
    private static final DateTimeFormatter FORMAT = DateTimeFormatter.ofPattern("EEE d MMM, HH:mm", Locale.ENGLISH);

    /**
     * A time in the schedule's zone.
     *
     * @param ahead how long it is until then
     */
    public record Time(String local, String ahead) {}

    /** Has no times if the schedule or the zone is invalid: the plan says why. An empty zone is UTC. */
    public static NextTimes of(String schedule, String zone, Instant now) {
        try {
            ZoneId id = ZoneId.of(zone.isBlank() ? "UTC" : zone.strip());
            var times = ScheduledJobs.parse(schedule);
            return new NextTimes(
                    id.getId(),
                    Stream.iterate(times.next(now, id), time -> times.next(time, id))
                            .limit(COUNT)
                            .map(time -> new Time(FORMAT.format(time.atZone(id)), new Age(time, now).ahead()))
                            .toList());
        } catch (SyntaxFailure | DateTimeException _) {
            return new NextTimes("", List.of());
        }
    }
}
