package dev.muster.manager.dashboard.view.chart;

import dev.muster.manager.dashboard.view.Query;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/**
 * The steps that the charts of a panel share. A value is drawn at the end of its step. Pure.
 *
 * @param edge the right edge, which the last step may pass
 */
public record TimeAxis(Duration range, Duration step, Instant edge) {
    /** The name of the range in an address. */
    public static final String PARAMETER = "range";

    static final Duration QUARTER = Duration.ofMinutes(15);
    static final Duration HOUR = Duration.ofHours(1);
    static final Duration DAY = Duration.ofDays(1);

    /** The edge moves in steps of this length, so that most polls find the charts unchanged. */
    private static final long EDGE_SECONDS = 30;

    /** A link to the same page with another range. */
    public record Choice(String text, String link, boolean current) {}

    static TimeAxis of(Duration range, Duration step, Instant now) {
        return new TimeAxis(range, step, Instant.ofEpochSecond(now.getEpochSecond() / EDGE_SECONDS * EDGE_SECONDS));
    }

    /** The range that the address asks for, if it is one of these. */
    static Optional<Duration> asked(Query query, List<Duration> offered) {
        return offered.stream()
                .filter(one -> key(one).equals(query.text(PARAMETER)))
                .findFirst();
    }

    private static String key(Duration range) {
        return range.toHours() == 0 ? range.toMinutes() + "m" : range.toHours() + "h";
    }

    List<Choice> choices(Query query, List<Duration> offered) {
        return offered.stream()
                .map(one -> new Choice(
                        key(one).replace("m", " min").replace("h", " h"),
                        query.with(PARAMETER, key(one)),
                        one.equals(range)))
                .toList();
    }

    /** Such as {@code the last hour}. */
    public String text() {
        return range.equals(HOUR) ? "the last hour" : range.equals(DAY) ? "the last 24 hours" : "the last 15 minutes";
    }

    int count() {
        return (int) range.dividedBy(step);
    }

    /** The end of the last step. */
    public Instant end() {
        return Instant.ofEpochSecond(Math.ceilDiv(edge.getEpochSecond(), step.toSeconds()) * step.toSeconds());
    }

    Instant start() {
        return end().minus(range);
    }

    Instant startOf(int index) {
        return start().plus(step.multipliedBy(index));
    }

    /**
     * A value for each step, from points that are a step apart on another clock; NaN where there is none.
     *
     * @param points oldest first
     */
    <T> double[] values(List<T> points, Function<T, Instant> at, ToDoubleFunction<T> value) {
        double[] values = new double[count()];
        Arrays.fill(values, Double.NaN);
        for (T point : points) {
            long index =
                    Math.floorDiv(Duration.between(start(), at.apply(point)).toSeconds(), step.toSeconds());
            if (index >= 0 && index < values.length) {
                values[(int) index] = value.applyAsDouble(point);
            }
        }
        return values;
    }
}
