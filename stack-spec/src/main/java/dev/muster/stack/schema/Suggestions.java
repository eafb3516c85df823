package dev.muster.stack.schema;

import dev.muster.api.text.Spelling;
import dev.muster.stack.document.Value;
import dev.muster.stack.schema.Shape.Plain;
import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Suggested replacements for a key or a value that is not allowed. */
final class Suggestions {

    /** More keys than this are not listed: nobody reads them. */
    private static final int FEW = 12;

    private static final Pattern KEY_WITHOUT_SPACE = Pattern.compile("([\\w.-]+):[^\\s/].*", Pattern.DOTALL);

    private Suggestions() {}

    static String forKey(String path, String name, Collection<String> allowed) {
        String alternative = OtherDialects.instead(path, name);
        if (!alternative.isEmpty()) {
            return alternative;
        }
        Matcher joined = KEY_WITHOUT_SPACE.matcher(name);
        if (joined.matches()) {
            return "a space is missing after " + joined.group(1) + ":";
        }
        String near = Spelling.near(name, allowed);
        if (!near.isEmpty()) {
            return near;
        }
        return allowed.size() <= FEW ? "expected one of " + String.join(", ", allowed) : "";
    }

    /** How to write a value so that it fits. */
    static String forValue(Value value, Shape shape, List<Shape.Type> wanted) {
        boolean text = wanted.contains(Shape.Type.STRING);
        return switch (value) {
            case Value.Scalar scalar
            when scalar.isText() && !text && scalar.text().matches("[0-9.]+|true|false") -> ": remove the quotes";
            case Value.Scalar scalar when scalar.isText() -> missingSpace(scalar.text(), wanted);
            case Value.Scalar scalar when text && !scalar.isNull() -> ": put quotes around " + scalar.written();
            case Value.Scalar scalar
            when scalar.isNull() && wanted.contains(Shape.Type.MAPPING) -> ": indent the lines that belong to it";
            case Value.Mapping mapping when text && !wanted.contains(Shape.Type.MAPPING) -> pair(mapping, shape);
            case Value.Scalar _, Value.Mapping _, Value.Sequence _ -> "";
        };
    }

    private static String missingSpace(String text, List<Shape.Type> wanted) {
        Matcher key = KEY_WITHOUT_SPACE.matcher(text);
        if (wanted.contains(Shape.Type.MAPPING) && key.matches()) {
            return ": a space is missing after " + key.group(1) + ":";
        }
        boolean item = wanted.contains(Shape.Type.LIST) && text.startsWith("-") && text.length() > 1;
        return item ? ": a space is missing after -" : "";
    }

    /** A hint for a list item that contains a colon and a space, which YAML reads as a mapping. */
    private static String pair(Value.Mapping mapping, Shape shape) {
        if (mapping.fields().size() != 1) {
            return "";
        }
        String name = mapping.fields().keySet().iterator().next();
        if (!(mapping.fields().values().iterator().next().value() instanceof Value.Scalar value)) {
            return "";
        }
        boolean variable = shape instanceof Plain plain && plain.format() == Shape.Format.PAIR;
        return variable
                ? ": write - " + name + "=" + value.written()
                : ": put quotes around \"" + name + ": " + value.written() + "\"";
    }

    /** A hint for {@code - data: /var/data} among volumes, which YAML reads as a mapping. */
    static String forMissing(String path, Value.Mapping mapping) {
        boolean single = mapping.fields().size() == 1;
        String name = single ? mapping.fields().keySet().iterator().next() : "";
        boolean known = List.of("type", "source", "target").contains(name);
        return single
                        && !known
                        && path.matches("services\\..*\\.volumes\\.[0-9]+")
                        && mapping.text(name).startsWith("/")
                ? "write it without a space: " + name + ":" + mapping.text(name)
                : "";
    }
}
