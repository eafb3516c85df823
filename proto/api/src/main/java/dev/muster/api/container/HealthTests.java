package dev.muster.api.container;

import dev.muster.api.Durations;
import dev.muster.api.HealthConfig;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The test of a health check, in Docker's format: the first word says how to run the rest. */
public final class HealthTests {
    private static final Set<String> FORMS = Set.of("NONE", "CMD", "CMD-SHELL");

    private HealthTests() {}

    /** Whether a test begins with a word that says how to run it. If it does not, Docker runs no check. */
    public static boolean hasForm(List<String> test) {
        return !test.isEmpty() && FORMS.contains(test.getFirst());
    }

    /** The command with its arguments; empty if there is no check. */
    public static List<String> command(List<String> test) {
        if (!hasForm(test)) {
            return List.of();
        }
        var rest = test.subList(1, test.size());
        return switch (test.getFirst()) {
            case "CMD" -> words(rest, "CMD");
            case "CMD-SHELL" -> List.of("/bin/sh", "-c", String.join(" ", words(rest, "CMD-SHELL")));
            default -> List.of();
        };
    }

    private static List<String> words(List<String> rest, String form) {
        if (rest.isEmpty()) {
            throw new IllegalArgumentException("invalid health check: " + form + " has no command");
        }
        return rest;
    }

    /** The problem with the times or the retries of a check; empty if they are valid. */
    public static Optional<String> problem(HealthConfig health) {
        var times = List.of(
                Map.entry("Interval", health.getInterval()),
                Map.entry("Timeout", health.getTimeout()),
                Map.entry("StartPeriod", health.getStartPeriod()),
                Map.entry("StartInterval", health.getStartInterval()));
        for (var time : times) {
            var value = Durations.duration(time.getValue());
            if (!value.isZero() && value.compareTo(Duration.ofMillis(1)) < 0) {
                return Optional.of(time.getKey() + " in HealthConfig cannot be less than 1ms");
            }
        }
        return health.getRetries() < 0 ? Optional.of("Retries in HealthConfig cannot be negative") : Optional.empty();
    }
}
