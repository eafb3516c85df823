package dev.muster.api.label;

import static dev.muster.api.label.LabelPlace.SERVICE;

import dev.muster.api.ServiceSpec;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/**
 * The label {@code muster.schedule.options}.
 *
 * @param replaces whether a run that is due ends the one before; if not, it is skipped
 * @param late how long after its time a run may still start
 */
public record ScheduleOptions(ZoneId zone, boolean replaces, Duration late, Optional<Duration> timeout) {
    /** The schedule itself. Only managers read its fields. */
    public static final Label<String> TIMES = new Label<>(
                    "muster.schedule", SERVICE, ValueType.CRON, "Run a job on a schedule", "30 2 * * *")
            .titled(LabelTopic.SCHEDULE, "Schedule")
            .withFlag()
            .unless((_, service) -> needsJob(service));

    private static final Option<ZoneId> ZONE = new Option<>(
            "zone",
            "Time zone",
            ValueType.of("a name such as Europe/Berlin", ScheduleOptions::zoneNamed),
            "UTC",
            "Its daylight saving time applies too");
    private static final Option<String> OVERLAP = new Option<>(
            "overlap",
            "If still running",
            ValueType.choice("skip", "replace").suggesting("Skip the run", "Replace it"),
            "skip",
            "Skip the new run, or replace the old one, if that is still active");
    private static final Option<Duration> LATE = new Option<>(
                    "late", "Latest start", ValueType.duration("10s", "8760h"), "1h", "How late a run may start")
            .in("min")
            .rarelyUsed();
    private static final Option<Duration> TIMEOUT = new Option<>(
                    "timeout", "Time limit", ValueType.duration("1s", "8760h"), "", "A longer run is stopped and fails")
            .in("min")
            .rarelyUsed();

    public static final Label<ScheduleOptions> LABEL = new Label<>(
                    "muster.schedule.options",
                    SERVICE,
                    ValueType.options(ScheduleOptions::read, ZONE, OVERLAP, LATE, TIMEOUT),
                    "Options of the schedule",
                    "zone=Europe/Berlin,overlap=skip,late=1h,timeout=2h")
            .titled(LabelTopic.SCHEDULE, "Schedule options")
            .withFlag()
            .unless((_, service) -> TIMES.isIn(service)
                    ? Optional.empty()
                    : Optional.of("there is no schedule: add the label " + TIMES.key() + ", or remove the options"));

    public static ScheduleOptions of(ServiceSpec service) {
        return LABEL.of(service).orElseGet(() -> read(new Options(List.of(), List.of())));
    }

    public static Optional<String> needsJob(ServiceSpec service) {
        return service.hasReplicatedJob() || service.hasGlobalJob()
                ? Optional.empty()
                : Optional.of("only a job can have a schedule: use the mode replicated-job or global-job");
    }

    private static ScheduleOptions read(Options options) {
        return new ScheduleOptions(
                options.get(ZONE), options.get(OVERLAP).equals("replace"), options.get(LATE), options.find(TIMEOUT));
    }

    private static Optional<ZoneId> zoneNamed(String name) {
        try {
            return Optional.of(ZoneId.of(name));
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }
}
