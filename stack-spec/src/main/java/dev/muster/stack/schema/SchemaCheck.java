package dev.muster.stack.schema;

import dev.muster.api.text.Spelling;
import dev.muster.api.text.SyntaxFailure;
import dev.muster.stack.document.Problems;
import dev.muster.stack.document.Value;
import dev.muster.stack.grammar.GoDuration;
import dev.muster.stack.grammar.PortSpec;
import dev.muster.stack.schema.Shape.Either;
import dev.muster.stack.schema.Shape.Keyed;
import dev.muster.stack.schema.Shape.ListOf;
import dev.muster.stack.schema.Shape.MapOf;
import dev.muster.stack.schema.Shape.Plain;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Compares a document with the schema of its version. Adds a problem for each difference, in document order, and a
 * warning for each key that has no effect in places where stock stack files accept any key.
 */
public final class SchemaCheck {

    private final int minor;
    private final Problems problems;
    private final Problems warnings;

    /** Whether unknown keys are only warned of. */
    private final boolean lenient;

    private SchemaCheck(int minor, Problems problems, Problems warnings, boolean lenient) {
        this.lenient = lenient;
        this.minor = minor;
        this.problems = problems;
        this.warnings = warnings;
    }

    /**
     * Checks a document of version 3.MINOR, and returns it normalised. Where a string is expected, a number becomes the
     * text that the author wrote. Sections that are empty or have only comments are removed.
     */
    public static Value check(Value document, int minor, Problems problems, Problems warnings) {
        return new SchemaCheck(minor, problems, warnings, false).check(document, StackSchema.ROOT, "");
    }

    private Value check(Value value, Shape shape, String path) {
        return switch (shape) {
            case Plain plain -> plain(value, plain, path);
            case ListOf list when value instanceof Value.Sequence sequence -> list(sequence, list, path);
            case Keyed keyed when value instanceof Value.Mapping mapping -> keyed(mapping, keyed, path);
            case Keyed keyed when keyed.nullable() && value.isNull() -> value;
            case MapOf map when value instanceof Value.Mapping mapping -> map(mapping, map, path);
            case Either either
            when either.extended() && !extended() ->
                check(value, either.alternatives().getFirst(), path);
            case Either either -> either(value, either, path);
            case ListOf _, Keyed _, MapOf _ -> mismatch(value, shape, path);
        };
    }

    private Value plain(Value value, Plain shape, String path) {
        Optional<Value.Scalar> read = read(value, shape, path);
        if (read.isEmpty()) {
            return value;
        }
        Value.Scalar meant = read.get();
        if (!shape.words().isEmpty() && !shape.words().contains(meant.text())) {
            String words = shape.words().stream().map(word -> '"' + word + '"').collect(Collectors.joining(", "));
            problems.add(
                    value.at(),
                    path + " must be one of the following: " + words,
                    Spelling.near(meant.text(), shape.words()));
        }
        format(meant, shape.format(), path);
        return meant;
    }

    /** The value as the schema reads it. If it does not fit, adds a problem and returns empty. */
    private Optional<Value.Scalar> read(Value value, Plain shape, String path) {
        if (holds(shape, value)) {
            return Optional.of(Unquoted.read((Value.Scalar) value, shape, extended(), warnings));
        }
        if (readsAsText(shape, value)) {
            return Optional.of(Value.Scalar.of(value.at(), ((Value.Scalar) value).written()));
        }
        if (Quoted.isFor(shape) && value instanceof Value.Scalar text && text.isText() && mayBeCast(text)) {
            boolean decimal = !extended();
            if (decimal) {
                warnOfMode(text, shape);
            }
            try {
                return Optional.of(Value.Scalar.of(value.at(), Quoted.read(text.text(), shape, decimal)));
            } catch (SyntaxFailure failure) {
                if (isFilledIn(text)) {
                    String message = "error while interpolating " + path + ": failed to cast to expected type: ";
                    problems.add(value.at(), message + failure.getMessage());
                    return Optional.empty();
                }
            }
        }
        mismatch(value, shape, path);
        return Optional.empty();
    }

    /** Whether a text may stand for a number, true or false: in stock stack files, only if it comes from variables. */
    private boolean mayBeCast(Value.Scalar text) {
        return extended() || isFilledIn(text);
    }

    /** Whether the text comes from variables. */
    private static boolean isFilledIn(Value.Scalar text) {
        return !text.written().equals(text.text());
    }

    private void warnOfMode(Value.Scalar text, Plain shape) {
        if (shape.format() == Shape.Format.MODE && text.text().matches("0[0-7]{1,5}")) {
            String meant = "mode \"" + text.text() + "\" is read as a decimal number, which makes it 0"
                    + Integer.toOctalString(Integer.parseInt(text.text()));
            warnings.add(text.at(), meant, "write it without quotes: " + text.text());
        }
    }

    private void format(Value.Scalar scalar, Shape.Format format, String path) {
        String text = scalar.text();
        try {
            switch (format) {
                case ANY, PAIR, TEXT, MODE -> {}
                case DURATION -> GoDuration.parse(text);
                case PORTS -> PortSpec.parse(text);
            }
        } catch (SyntaxFailure failure) {
            boolean port = format == Shape.Format.PORTS;
            if (!port && text.matches("[0-9]+(\\.[0-9]+)?")) {
                problems.add(scalar.at(), path + " has no unit", "write " + text + "s for seconds");
                return;
            }
            String example = port
                    ? "expected [PUBLISHED:]TARGET[/PROTOCOL] such as \"8080:80/tcp\""
                    : "expected a duration such as 1m30s";
            problems.add(
                    scalar.at(),
                    path + " Does not match format '" + (port ? "ports" : "duration") + "'",
                    failure.getMessage() + "; " + example);
        }
    }

    private static boolean holds(Shape shape, Value value) {
        return words(shape).stream().anyMatch(type -> type.holds(value.kind()));
    }

    /** Whether the Compose specification applies. */
    private boolean extended() {
        return minor == FileVersion.COMPOSE;
    }

    /**
     * Whether a value is accepted as a string without quotes. Numbers are, and so are booleans under keys of the user's
     * choice. Stock stack files require the quotes.
     */
    private boolean readsAsText(Shape shape, Value value) {
        if (!extended() || !(shape instanceof Plain plain && plain.types().contains(Shape.Type.STRING))) {
            return false;
        }
        return switch (value.kind()) {
            case "integer", "number" -> true;
            case "boolean" -> plain.types().contains(Shape.Type.NUMBER);
            default -> false;
        };
    }

    private Value list(Value.Sequence sequence, ListOf shape, String path) {
        Map<Object, Integer> seen = new HashMap<>();
        List<Value> items = new ArrayList<>();
        for (int i = 0; i < sequence.items().size(); i++) {
            Value item = sequence.items().get(i);
            Integer earlier = shape.unique() ? seen.putIfAbsent(item.bare(), i) : null;
            if (earlier != null && !extended()) {
                problems.add(item.at(), path + " array items[" + earlier + "," + i + "] must be unique");
            }
            // A repeated pair stays, since the last value of a key counts.
            if (earlier == null || (shape.item() instanceof Plain plain && plain.format() == Shape.Format.PAIR)) {
                items.add(check(item, shape.item(), path + "." + i));
            }
        }
        return new Value.Sequence(sequence.at(), items);
    }

    private Value keyed(Value.Mapping mapping, Keyed shape, String path) {
        Map<String, Value.Field> fields = new LinkedHashMap<>();
        mapping.fields().forEach((name, field) -> {
            Shape.Key key = shape.keys().get(name);
            if (key == null || key.sinceMinor() > minor) {
                unknown(field, shape, path, name);
                fields.put(name, field);
            } else if (!isEmptySection(field.value(), key.shape(), path)) {
                fields.put(name, new Value.Field(field.key(), check(field.value(), key.shape(), step(path, name))));
            }
        });
        shape.keys().forEach((name, key) -> {
            if (key.required() && !mapping.fields().containsKey(name)) {
                problems.add(mapping.at(), path + " " + name + " is required", Suggestions.forMissing(path, mapping));
            }
        });
        return new Value.Mapping(mapping.at(), fields);
    }

    /**
     * Whether this is an empty section that is allowed. An empty services section is not: its lines are probably not
     * indented. Stock stack files allow no empty sections.
     */
    private boolean isEmptySection(Value value, Shape shape, String path) {
        boolean section = words(shape).contains(Shape.Type.LIST) || words(shape).contains(Shape.Type.MAPPING);
        return extended() && value.isNull() && section && !(path.isEmpty() && shape.equals(StackSchema.SERVICES));
    }

    private void unknown(Value.Field field, Keyed shape, String path, String name) {
        switch (lenient && shape.others() == Shape.Others.REFUSED ? Shape.Others.WARNED_OF : shape.others()) {
            case REFUSED -> {
                if (!isExtension(name, shape.extensionsSince())) {
                    problems.add(field.key(), notAllowed(path, name), hint(path, name, shape));
                }
            }
            case WARNED_OF -> {
                if (!name.startsWith("x-")) {
                    String message = "ignoring unknown option \"" + name + "\" of " + path;
                    warnings.add(field.key(), message, hint(path, name, shape));
                }
            }
            case TAKEN -> {}
        }
    }

    /** The minor version of the format that has brought this key. */
    private static Optional<Integer> since(String name, Keyed shape) {
        Shape.Key key = shape.keys().get(name);
        if (key != null && key.sinceMinor() != FileVersion.COMPOSE) {
            return Optional.of(key.sinceMinor());
        }
        return name.startsWith("x-") ? shape.extensionsSince() : Optional.empty();
    }

    private String hint(String path, String name, Keyed shape) {
        Optional<Integer> since = since(name, shape);
        if (since.isPresent()) {
            return "needs version 3." + since.get() + " or later, but the file has version 3." + minor;
        }
        String alternative = OtherDialects.instead(path, name);
        boolean known = shape.keys().containsKey(name);
        return known && alternative.isEmpty()
                ? "it works without --strict-swarm"
                : Suggestions.forKey(path, name, allowed(shape));
    }

    private List<String> allowed(Keyed shape) {
        return shape.keys().entrySet().stream()
                .filter(key -> key.getValue().sinceMinor() <= minor)
                .map(Map.Entry::getKey)
                .toList();
    }

    private Value map(Value.Mapping mapping, MapOf shape, String path) {
        Map<String, Value.Field> fields = new LinkedHashMap<>(mapping.fields());
        mapping.fields().forEach((name, field) -> {
            if (isExtension(name, shape.extensionsSince())) {
                return;
            }
            if (shape.names().matcher(name).matches()) {
                fields.put(name, new Value.Field(field.key(), check(field.value(), shape.value(), step(path, name))));
            } else if (shape.refuseOthers()) {
                problems.add(
                        field.key(),
                        notAllowed(path, name),
                        "a name can contain only letters, digits, '.', '_' and '-'");
            } else {
                // Docker's schema skips an entry with such a name. It is deployed all the same, so its types must be
                // right.
                var types = new SchemaCheck(FileVersion.COMPOSE, problems, warnings, true);
                fields.put(
                        name,
                        new Value.Field(field.key(), types.check(field.value(), shape.value(), step(path, name))));
            }
        });
        return new Value.Mapping(mapping.at(), fields);
    }

    private Value either(Value value, Either shape, String path) {
        List<Predicate<Shape>> bestFirst =
                List.of(one -> holds(one, value), one -> readsAsText(one, value), one -> isQuoted(one, value));
        for (var fits : bestFirst) {
            for (Shape alternative : shape.alternatives()) {
                if (fits.test(alternative)) {
                    return check(value, alternative, path);
                }
            }
        }
        return mismatch(value, shape, path);
    }

    /** Whether a string holds a value that should be a number or a boolean. */
    private boolean isQuoted(Shape shape, Value value) {
        if (!(shape instanceof Plain plain
                && Quoted.isFor(plain)
                && value instanceof Value.Scalar text
                && text.isText()
                && mayBeCast(text))) {
            return false;
        }
        try {
            Quoted.read(text.text(), plain, true);
            return true;
        } catch (SyntaxFailure _) {
            return isFilledIn(text);
        }
    }

    private Value mismatch(Value value, Shape shape, String path) {
        boolean first = shape instanceof Either either && !either.listed();
        List<Shape.Type> all = words(shape);
        List<Shape.Type> named = first ? words(((Either) shape).alternatives().getFirst()) : all;
        String hint = (first ? "expected " + list(all) + ", " : "") + "found " + article(value.kind())
                + Suggestions.forValue(value, shape, all);
        problems.add(
                value.at(), (path.isEmpty() ? "top-level object" : path) + " must be " + article(list(named)), hint);
        return value;
    }

    private static String article(String kind) {
        return kind.equals("null") ? "nothing" : (kind.startsWith("i") ? "an " : "a ") + kind;
    }

    private static List<Shape.Type> words(Shape shape) {
        return switch (shape) {
            case Plain plain -> plain.types();
            case ListOf _ -> List.of(Shape.Type.LIST);
            case Keyed keyed ->
                keyed.nullable() ? List.of(Shape.Type.MAPPING, Shape.Type.NULL) : List.of(Shape.Type.MAPPING);
            case MapOf _ -> List.of(Shape.Type.MAPPING);
            case Either either ->
                either.alternatives().stream()
                        .flatMap(alternative -> words(alternative).stream())
                        .distinct()
                        .toList();
        };
    }

    /** {@code string, number or null}. */
    private static String list(List<Shape.Type> types) {
        String all = types.stream().map(type -> type.word).collect(Collectors.joining(", "));
        int last = all.lastIndexOf(", ");
        return last < 0 ? all : all.substring(0, last) + " or " + all.substring(last + 2);
    }

    private boolean isExtension(String name, Optional<Integer> since) {
        return name.startsWith("x-") && since.isPresent() && since.get() <= minor;
    }

    private static String step(String path, String name) {
        return path.isEmpty() ? name : path + "." + name;
    }

    private static String notAllowed(String path, String name) {
        return (path.isEmpty() ? "(root)" : path) + " Additional property " + name + " is not allowed";
    }
}
