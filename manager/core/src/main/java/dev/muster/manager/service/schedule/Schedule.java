package dev.muster.manager.service.schedule;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import dev.muster.api.text.LetterCase;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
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

    private static final List<String> FIELDS = List.of(
            "minute (0-59)", "hour (0-23)", "day (1-31)", "month (1-12 or JAN-DEC)", "weekday (0-7 or SUN-SAT)");

    /** No zone puts its clocks forward by more for the summer. */
    private static final Duration MAX_GAP = Duration.ofHours(2);

    private final ExecutionTime times;
    private final boolean everyHour;

    private Schedule(ExecutionTime times, String fields) {
        this.times = times;
        this.everyHour = fields.matches("\\S+\\s+(\\*|0-23)(/1)?\\s.*");
    }

    /**
     * Reads a schedule.
     *
     * @throws IllegalArgumentException with what to write instead, also if its date never comes
     */
    public static Schedule parse(String text) {
        if (text.length() > MAX_LENGTH) {
            throw new IllegalArgumentException("it is longer than " + MAX_LENGTH + " characters");
        }
        var fields = withoutWord(text);
        var schedule = read(fields).map(times -> new Schedule(times, fields)).orElseGet(() -> {
            var other = rewrite(fields);
            return new Schedule(read(other).orElseThrow(() -> new IllegalArgumentException(problem(other))), other);
        });
        if (schedule.after(Instant.EPOCH).isEmpty()) {
            throw new IllegalArgumentException("this date never occurs");
        }
        return schedule;
    }

    private static String withoutWord(String text) {
        return WORDS.getOrDefault(LetterCase.lower(text.strip()), text.strip());
    }

    private static Optional<ExecutionTime> read(String fields) {
        try {
            return Optional.of(ExecutionTime.forCron(PARSER.parse(fields).validate()));
        } catch (RuntimeException _) {
            // The library has no exception of its own, and its messages are about its parser.
            return Optional.empty();
        }
    }

    /** Spells what cron takes and the library does not: any space, a step as long as its field, a range from Sunday. */
    private static String rewrite(String fields) {
        return withoutWord(fields.replaceAll("(?U)\\s+", " "))
                .replaceFirst("^(\\*|0-59)/60 ", "0 ")
                .replaceFirst("^(\\S+) (\\*|0-23)/24 ", "$1 0 ")
                .replaceAll("(?i)\\bSUN-(?=\\S+$)", "0-");
    }

    private static String problem(String text) {
        if (text.matches("(CRON_)?TZ=.*")) {
            return "a time zone is not part of the schedule: for a job, set zone=NAME in the label"
                    + " muster.schedule.options, and backups use UTC";
        }
        var fields = text.split(" ", -1);
        for (int i = 0; fields.length == FIELDS.size() && i < fields.length; i++) {
            if (read("* ".repeat(i) + fields[i] + " *".repeat(fields.length - 1 - i))
                    .isEmpty()) {
                return "\"" + fields[i] + "\" is not valid for the " + FIELDS.get(i)
                        + ": use values, ascending ranges and steps within these limits, or *";
            }
        }
        return "write minute, hour, day, month and weekday, such as \"30 2 * * *\", or @hourly, @daily,"
                + " @weekly, @monthly or @yearly";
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
