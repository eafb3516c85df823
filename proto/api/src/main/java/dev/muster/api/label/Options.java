package dev.muster.api.label;

import dev.muster.api.Durations;
import dev.muster.api.LetterCase;
import dev.muster.api.ShownText;
import dev.muster.api.Spelling;
import dev.muster.api.SyntaxFailure;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The value of a label in the form {@code NAME=VALUE,NAME=VALUE}. Methods throw {@link SyntaxFailure}. Immutable. */
public final class Options {
    private final Map<String, String> values = new HashMap<>();

    public Options(String text, List<String> known) {
        for (var part : text.split(",", -1)) {
            var pair = part.split("=", 2);
            var name = LetterCase.lower(pair[0].strip());
            if (pair.length < 2) {
                throw invalid("option", part, "write NAME=VALUE; known are " + String.join(", ", known));
            }
            if (!known.contains(name)) {
                var near = Spelling.near(name, known);
                throw invalid("option", name, near.isEmpty() ? "known are " + String.join(", ", known) : near);
            }
            if (values.put(name, pair[1].strip()) != null) {
                throw new SyntaxFailure("the option " + name + " is given twice");
            }
        }
    }

    public Optional<String> text(String name) {
        return Optional.ofNullable(values.get(name));
    }

    public Optional<Integer> number(String name, int min, int max) {
        return text(name).map(value -> number(name, value, min, max));
    }

    public static int number(String name, String value, int min, int max) {
        long number = value.matches("-?[0-9]{1,10}") ? Long.parseLong(value) : Long.MIN_VALUE;
        if (number < min || number > max) {
            throw invalid(name, value, "write a number from " + min + " to " + max);
        }
        return (int) number;
    }

    /** The limits are written as users write them: {@code 24h}. */
    public Optional<Duration> duration(String name, String min, String max) {
        return text(name).map(value -> duration(name, value, min, max));
    }

    public static Duration duration(String name, String value, String min, String max) {
        return Durations.parse(value)
                .filter(time -> time.compareTo(Durations.parse(min).orElseThrow()) >= 0)
                .filter(time -> time.compareTo(Durations.parse(max).orElseThrow()) <= 0)
                .orElseThrow(() -> invalid(
                        name,
                        value,
                        "write a time with its unit, from " + min + " to " + max
                                + (value.endsWith("d") ? "; a day is 24h" : "")));
    }

    /** Whether the value is the first of the two words that are allowed. */
    public static boolean isFirst(String name, String value, String first, String second) {
        if (!value.equalsIgnoreCase(first) && !value.equalsIgnoreCase(second)) {
            throw invalid(name, value, "write " + first + " or " + second);
        }
        return value.equalsIgnoreCase(first);
    }

    public static SyntaxFailure invalid(String what, String value, String remedy) {
        return new SyntaxFailure("invalid " + what + " \"" + ShownText.line(value) + "\": " + remedy);
    }
}
