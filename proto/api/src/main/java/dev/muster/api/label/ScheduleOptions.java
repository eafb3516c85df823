package dev.muster.api.label;

import dev.muster.api.ServiceSpec;
import dev.muster.api.SyntaxFailure;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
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
    public static final Label<String> TIMES = new Label<>("muster.schedule", ScheduleOptions::times);

    public static final Label<ScheduleOptions> LABEL = new Label<>("muster.schedule.options", ScheduleOptions::parse);

    private static final ScheduleOptions DEFAULT =
            new ScheduleOptions(ZoneOffset.UTC, false, Duration.ofHours(1), Optional.empty());

    public static ScheduleOptions of(ServiceSpec service) {
        return LABEL.of(service).orElse(DEFAULT);
    }

    private static String times(String text, ServiceSpec service) {
        if (!service.hasReplicatedJob() && !service.hasGlobalJob()) {
            throw new SyntaxFailure("only a job can have a schedule: use the mode replicated-job or global-job");
        }
        return text;
    }

    private static ScheduleOptions parse(String text, ServiceSpec service) {
        if (!TIMES.isIn(service)) {
            throw new SyntaxFailure("there is no schedule: add the label " + TIMES.key() + ", or remove the options");
        }
        var options = new Options(text, List.of("zone", "overlap", "late", "timeout"));
        return new ScheduleOptions(
                options.text("zone").map(ScheduleOptions::zoneNamed).orElse(DEFAULT.zone),
                !Options.isFirst("overlap", options.text("overlap").orElse("skip"), "skip", "replace"),
                options.duration("late", "10s", "8760h").orElse(DEFAULT.late),
                options.duration("timeout", "1s", "8760h"));
    }

    private static ZoneId zoneNamed(String name) {
        try {
            return ZoneId.of(name);
        } catch (DateTimeException _) {
            throw Options.invalid("zone", name, "write a name such as Europe/Berlin or UTC");
        }
    }
}
