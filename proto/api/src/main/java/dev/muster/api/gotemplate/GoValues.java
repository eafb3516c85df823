package dev.muster.api.gotemplate;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Prints values, compares them and tests their truth as Go does. */
public final class GoValues {

    private GoValues() {}

    public static String text(@Nullable Object value) {
        return switch (value) {
            case null -> "<no value>";
            case Nil nil -> nil == Nil.POINTER ? "<nil>" : "<no value>";
            case BigDecimal number -> number.toPlainString();
            case List<?> list -> list.stream().map(GoValues::inner).collect(Collectors.joining(" ", "[", "]"));
            case Map<?, ?> map ->
                new TreeMap<>(map)
                        .entrySet().stream()
                                .map(entry -> entry.getKey() + ":" + inner(entry.getValue()))
                                .collect(Collectors.joining(" ", "map[", "]"));
            default -> value.toString();
        };
    }

    private static String inner(@Nullable Object value) {
        return value == null ? "<nil>" : text(value);
    }

    static boolean isTrue(@Nullable Object value) {
        return switch (value) {
            case null -> false;
            case Nil _ -> false;
            case Fields fields -> fields.isTrue();
            case Boolean bool -> bool;
            case String string -> !string.isEmpty();
            case List<?> list -> !list.isEmpty();
            case Map<?, ?> map -> !map.isEmpty();
            case Number number -> decimal(number).signum() != 0;
            default -> true;
        };
    }

    static boolean equal(@Nullable Object one, @Nullable Object other) {
        if (one instanceof Number left && other instanceof Number right) {
            return decimal(left).compareTo(decimal(right)) == 0;
        }
        return Objects.equals(one instanceof Nil ? null : one, other instanceof Nil ? null : other);
    }

    static int compare(@Nullable Object one, @Nullable Object other) {
        if (one instanceof Number left && other instanceof Number right) {
            return decimal(left).compareTo(decimal(right));
        }
        if (one instanceof String left && other instanceof String right) {
            return left.compareTo(right);
        }
        throw new TemplateFailure("incompatible types for comparison: " + text(one) + " and " + text(other));
    }

    static BigDecimal decimal(Number number) {
        return new BigDecimal(number.toString());
    }

    /** Lists the keys of a map, for error messages. */
    static String keys(Map<?, ?> map) {
        return map.isEmpty()
                ? ""
                : "; there are "
                        + new TreeSet<>(map.keySet())
                                .stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
