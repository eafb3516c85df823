package dev.muster.api;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Converts between {@link Duration}, protobuf's duration and text. Pure. */
public final class Durations {
    private static final Pattern PART = Pattern.compile("(\\d+(?:\\.\\d*)?)(ms|us|µs|ns|s|m|h)");
    private static final Map<String, Double> SECONDS =
            Map.of("h", 3600.0, "m", 60.0, "s", 1.0, "ms", 1e-3, "us", 1e-6, "µs", 1e-6, "ns", 1e-9);

    private Durations() {}

    /** Parses Go's format, "1m30s", in whole milliseconds. Empty if the text is not a duration. */
    public static Optional<Duration> parse(String text) {
        double seconds = 0;
        var part = PART.matcher(text);
        while (part.lookingAt()) {
            seconds += Double.parseDouble(part.group(1)) * SECONDS.getOrDefault(part.group(2), 0.0);
            part.region(part.end(), text.length());
        }
        return text.equals("0") || (!text.isEmpty() && part.regionStart() == text.length())
                ? Optional.of(Duration.ofMillis(Math.max(seconds > 0 ? 1 : 0, Math.round(seconds * 1000))))
                : Optional.empty();
    }

    public static com.google.protobuf.Duration of(Duration duration) {
        // Protobuf wants both parts with the same sign; Java's nanoseconds are never negative.
        long seconds = duration.getSeconds();
        int nanos = duration.getNano();
        if (seconds < 0 && nanos > 0) {
            seconds += 1;
            nanos -= 1_000_000_000;
        }
        return com.google.protobuf.Duration.newBuilder()
                .setSeconds(seconds)
                .setNanos(nanos)
                .build();
    }

    public static Duration duration(com.google.protobuf.Duration duration) {
        return Duration.ofSeconds(duration.getSeconds(), duration.getNanos());
    }

    /** The duration if it is present, otherwise {@code absent}. */
    public static Duration duration(boolean present, com.google.protobuf.Duration duration, Duration absent) {
        return present ? duration(duration) : absent;
    }

    /** The duration, or {@code absent} if it is zero or not set. */
    public static Duration positive(com.google.protobuf.Duration duration, Duration absent) {
        var value = duration(duration);
        return value.isZero() ? absent : value;
    }

    public static Duration min(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }
}
