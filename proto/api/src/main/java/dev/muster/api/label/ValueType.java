package dev.muster.api.label;

import dev.muster.api.Durations;
import dev.muster.api.text.ShownText;
import dev.muster.api.text.SyntaxFailure;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The type of a label's or an option's value.
 *
 * @param expected describes the valid values, for errors and the manual: "a number from 1 to 10"
 * @param options empty unless the value is a list of options
 * @param choices all valid values, if they are few words
 * @param suggestions usual values, which forms offer; of a choice, the forms' words for its values
 * @param reader returns nothing for an invalid value, or throws a {@link SyntaxFailure} that says more
 */
public record ValueType<T>(
        String expected,
        List<Option<?>> options,
        List<String> choices,
        List<String> suggestions,
        boolean isDuration,
        Function<String, Optional<T>> reader) {
    public static final ValueType<Boolean> BOOLEAN = choice("true", "false").map(Boolean::valueOf);

    /** Only managers have the library that checks a schedule. */
    public static final ValueType<String> CRON = of("five cron fields, or a name such as @daily", Optional::of);

    private static final int MAX_OPTIONS_LENGTH = 1024;

    ValueType(String expected, List<Option<?>> options, Function<String, Optional<T>> reader) {
        this(expected, options, List.of(), List.of(), false, reader);
    }

    public static <T> ValueType<T> of(String expected, Function<String, Optional<T>> reader) {
        return new ValueType<>(expected, List.of(), reader);
    }

    public static ValueType<String> text(String expected, String pattern) {
        var valid = Pattern.compile(pattern).asMatchPredicate();
        return of(expected, text -> Optional.of(text).filter(valid));
    }

    /** Ignores the case, and returns the word as it is declared. */
    public static ValueType<String> choice(String... words) {
        var expected = String.join(", ", words).replaceFirst(", (?!.*, )", " or ");
        return new ValueType<>(
                expected,
                List.of(),
                List.of(words),
                List.of(),
                false,
                text -> Stream.of(words).filter(text::equalsIgnoreCase).findFirst());
    }

    public static ValueType<Integer> number(int min, int max) {
        return text("a whole number from " + min + " to " + max, "-?[0-9]{1,10}")
                .map(Long::valueOf)
                .where(number -> number >= min && number <= max)
                .map(Math::toIntExact);
    }

    /** The limits are written as users write them: {@code 24h}. */
    public static ValueType<Duration> duration(String min, String max) {
        var shortest = Durations.parse(min).orElseThrow();
        var longest = Durations.parse(max).orElseThrow();
        var expected = "a duration from " + min + " to " + max;
        return new ValueType<>(expected, List.of(), List.of(), List.of(), true, Durations::parse)
                .where(time -> time.compareTo(shortest) >= 0 && time.compareTo(longest) <= 0);
    }

    /** A list such as {@code NAME=VALUE,NAME=VALUE}. */
    public static <T> ValueType<T> options(Function<Options, T> reader, Option<?>... options) {
        var all = List.of(options);
        return new ValueType<>("OPTION=VALUE,…", all, text -> {
            if (text.length() > MAX_OPTIONS_LENGTH) {
                throw new SyntaxFailure("the value can have at most " + MAX_OPTIONS_LENGTH + " characters");
            }
            return Optional.of(reader.apply(new Options(text, all)));
        });
    }

    public <R> ValueType<R> map(Function<T, R> mapper) {
        return readBy(text -> reader.apply(text).map(mapper));
    }

    public ValueType<T> where(Predicate<T> valid) {
        return readBy(text -> reader.apply(text).filter(valid));
    }

    public ValueType<T> suggesting(String... values) {
        return new ValueType<>(expected, options, choices, List.of(values), isDuration, reader);
    }

    /** The same words, with another reader. */
    <R> ValueType<R> readBy(Function<String, Optional<R>> other) {
        return new ValueType<>(expected, options, choices, suggestions, isDuration, other);
    }

    /** Throws a {@link SyntaxFailure} that calls the value by this name. */
    public T parse(String name, String text) {
        return reader.apply(text).orElseThrow(() -> invalid(name, text, "use " + expected + hint(text)));
    }

    private String hint(String text) {
        if (!isDuration) {
            return "";
        }
        return text.endsWith("d") ? " (a day is 24h)" : text.matches("[0-9]+") ? ", with its unit" : "";
    }

    public static SyntaxFailure invalid(String what, String value, String remedy) {
        return new SyntaxFailure("invalid " + what + " \"" + ShownText.line(value) + "\": " + remedy);
    }
}
