package dev.muster.manager.schedule;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import dev.muster.api.LetterCase;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;

/** Times that repeat: the five fields of cron, or a word such as {@code @daily}. Immutable. */
public final class Schedule {
    private static final int MAX_LENGTH = 200;
    private static final CronParser PARSER = new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX));
    private static final Map<String, String> WORDS = Map.of(
            "@hourly",
            "0 * * * *",
            "@daily",
            "0 0 * * *",
            "@midnight",
            "0 0 * * *",
            "@weekly",
            "0 0 * * 0",
            "@monthly",
            "0 0 1 * *",
            "@yearly",
            "0 0 1 1 *",
            "@annually",
            "0 0 1 1 *");

    private final ExecutionTime times;

    private Schedule(ExecutionTime times) {
        this.times = times;
    }

    /**
     * Reads a schedule.
     *
     * @throws IllegalArgumentException with what to write instead, also if its date never comes
     */
    public static Schedule parse(String text) {
        var fields = WORDS.getOrDefault(LetterCase.lower(text.strip()), text.strip());
        if (fields.isEmpty() || fields.length() > MAX_LENGTH) {
            throw malformed();
        }
        Schedule schedule;
        try {
            schedule = new Schedule(ExecutionTime.forCron(PARSER.parse(fields).validate()));
        } catch (RuntimeException _) {
            // The library has no exception of its own, and its messages are about its parser.
            throw malformed();
        }
        if (schedule.after(Instant.EPOCH).isEmpty()) {
            throw new IllegalArgumentException("this date never comes");
        }
        return schedule;
    }

    private static IllegalArgumentException malformed() {
        return new IllegalArgumentException(
                "write minute, hour, day, month and weekday, such as \"30 2 * * *\", or @hourly, @daily, @weekly,"
                        + " @monthly or @yearly");
    }

    /** The first time after this one, with the fields read in UTC. */
    public Instant next(Instant time) {
        return after(time).orElseThrow();
    }

    private Optional<Instant> after(Instant time) {
        return times.nextExecution(time.truncatedTo(ChronoUnit.SECONDS).atZone(ZoneOffset.UTC))
                .map(ZonedDateTime::toInstant);
    }
}
