package dev.muster.manager.schedule;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import dev.muster.api.LetterCase;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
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

    /** No zone puts its clocks forward by more for the summer. */
    private static final Duration MAX_GAP = Duration.ofHours(2);

    private final ExecutionTime times;
    private final boolean everyHour;

    private Schedule(ExecutionTime times, boolean everyHour) {
        this.times = times;
        this.everyHour = everyHour;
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
            schedule = new Schedule(
                    ExecutionTime.forCron(PARSER.parse(fields).validate()),
                    fields.matches("\\S+\\s+(\\*|0-23)(/1)?\\s.*"));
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

    /**
     * The first time after this one, with the fields read in a zone. A local time that clocks skip comes as much later as
     * they were put forward, and one that they repeat comes only the first time. A schedule for every hour keeps its pace.
     */
    public Instant next(Instant time, ZoneId zone) {
        var rules = zone.getRules();
        if (everyHour) {
            var next = nextAtOffset(time, rules.getOffset(time));
            for (var change = rules.nextTransition(time);
                    change != null && !change.getInstant().isAfter(next);
                    change = rules.nextTransition(change.getInstant())) {
                next = nextAtOffset(change.getInstant().minusSeconds(1), change.getOffsetAfter());
            }
            return next;
        }
        // Given a zone, the library leaves out the times that clocks skip. So it gets local times as if they were UTC.
        var local = time.plusSeconds(Math.min(
                rules.getOffset(time).getTotalSeconds(),
                rules.getOffset(time.minus(MAX_GAP)).getTotalSeconds()));
        Instant next;
        do {
            local = next(local);
            next = LocalDateTime.ofInstant(local, ZoneOffset.UTC).atZone(zone).toInstant();
        } while (!next.isAfter(time));
        return next;
    }

    private Instant nextAtOffset(Instant time, ZoneOffset offset) {
        return next(time.plusSeconds(offset.getTotalSeconds())).minusSeconds(offset.getTotalSeconds());
    }

    private Optional<Instant> after(Instant time) {
        return times.nextExecution(time.truncatedTo(ChronoUnit.SECONDS).atZone(ZoneOffset.UTC))
                .map(ZonedDateTime::toInstant);
    }
}
