package dev.muster.api.gotemplate;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The functions of Go's text/template, which every template knows. */
public final class GoFunctions {

    /** All functions, by name. */
    static final Map<String, TemplateFunction> ALL = Map.ofEntries(
            Map.entry("and", TemplateFunction.from(1, values -> first(values, false))),
            Map.entry("or", TemplateFunction.from(1, values -> first(values, true))),
            Map.entry("not", TemplateFunction.of(1, values -> !GoValues.isTrue(values.getFirst()))),
            Map.entry(
                    "eq",
                    TemplateFunction.from(
                            2,
                            values -> values.stream()
                                    .skip(1)
                                    .anyMatch(value -> GoValues.equal(values.getFirst(), value)))),
            Map.entry("ne", TemplateFunction.of(2, values -> !GoValues.equal(values.get(0), values.get(1)))),
            Map.entry("lt", TemplateFunction.of(2, values -> GoValues.compare(values.get(0), values.get(1)) < 0)),
            Map.entry("le", TemplateFunction.of(2, values -> GoValues.compare(values.get(0), values.get(1)) <= 0)),
            Map.entry("gt", TemplateFunction.of(2, values -> GoValues.compare(values.get(0), values.get(1)) > 0)),
            Map.entry("ge", TemplateFunction.of(2, values -> GoValues.compare(values.get(0), values.get(1)) >= 0)),
            Map.entry("len", TemplateFunction.of(1, values -> length(values.getFirst()))),
            Map.entry("index", TemplateFunction.from(1, GoFunctions::index)),
            Map.entry("slice", new TemplateFunction(1, 3, GoFunctions::slice)),
            Map.entry("print", TemplateFunction.from(0, values -> joined(values, ""))),
            Map.entry("println", TemplateFunction.from(0, values -> joined(values, " ") + "\n")),
            Map.entry(
                    "printf",
                    TemplateFunction.from(
                            1,
                            values -> Printf.format(
                                    GoValues.text(values.getFirst()), values.subList(1, values.size())))));

    /** The limit for lengths of texts and widths of columns. */
    private static final int MAX = 10_000;

    private GoFunctions() {}

    /** A number of characters or items, or a position among them. */
    public static int whole(@Nullable Object value) {
        if (value instanceof Long number && number >= 0 && number <= MAX) {
            return number.intValue();
        }
        throw new TemplateFailure(GoValues.text(value) + " is not a number from 0 to " + MAX);
    }

    private static String joined(List<@Nullable Object> values, String separator) {
        return values.stream().map(GoValues::text).collect(Collectors.joining(separator));
    }

    /** The first value whose truth equals {@code wanted}, or else the last value. */
    private static @Nullable Object first(List<@Nullable Object> values, boolean wanted) {
        for (Object value : values) {
            if (GoValues.isTrue(value) == wanted) {
                return value;
            }
        }
        return values.getLast();
    }

    private static Object length(@Nullable Object value) {
        return switch (value) {
            case String string -> (long) string.length();
            case List<?> list -> (long) list.size();
            case Map<?, ?> map -> (long) map.size();
            case null, default -> throw new TemplateFailure("error calling len: of " + GoValues.text(value));
        };
    }

    private static @Nullable Object index(List<@Nullable Object> values) {
        Object value = values.getFirst();
        for (Object key : values.subList(1, values.size())) {
            value = switch (value) {
                // As in Go: a missing key gives the zero value of a map of strings.
                case Map<?, ?> map when key instanceof String -> map.containsKey(key) ? map.get(key) : "";
                case List<?> list -> {
                    int at = whole(key);
                    if (at >= list.size()) {
                        throw new TemplateFailure("error calling index: index out of range: " + at);
                    }
                    yield list.get(at);
                }
                case null, default ->
                    throw new TemplateFailure(
                            "error calling index: can't index " + GoValues.text(value) + " by " + GoValues.text(key));
            };
        }
        return value;
    }

    private static Object slice(List<@Nullable Object> values) {
        Object value = values.getFirst();
        int length = value instanceof List<?> list
                ? list.size()
                : GoValues.text(value).length();
        int from = values.size() > 1 ? whole(values.get(1)) : 0;
        int to = values.size() > 2 ? whole(values.get(2)) : length;
        if (from > to || to > length) {
            throw new TemplateFailure("error calling slice: index out of range: " + from + ":" + to);
        }
        return value instanceof List<?> list
                ? list.subList(from, to)
                : GoValues.text(value).substring(from, to);
    }
}
