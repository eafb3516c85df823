package dev.muster.stack.schema;

import dev.muster.api.text.LetterCase;
import dev.muster.api.text.SyntaxFailure;
import dev.muster.stack.schema.Shape.Plain;

/** Parses numbers and booleans that are strings because they are quoted or come from a variable. */
final class Quoted {

    private Quoted() {}

    /** Whether the schema wants a number, true or false. */
    static boolean isFor(Plain shape) {
        return shape.types().stream()
                .anyMatch(
                        type -> type == Shape.Type.BOOLEAN || type == Shape.Type.INTEGER || type == Shape.Type.NUMBER);
    }

    /**
     * The number or boolean that the shape wants; fails if the text is not such a value.
     *
     * @param decimal whether a file's mode is a decimal number here: 0440 would be 440, which is 0670
     */
    static Object read(String text, Plain wanted, boolean decimal) {
        if (wanted.types().contains(Shape.Type.BOOLEAN)) {
            return bool(text);
        }
        boolean whole = wanted.types().contains(Shape.Type.INTEGER);
        try {
            if (!decimal && wanted.format() == Shape.Format.MODE) {
                return Long.valueOf(text.replaceFirst("^0o", ""), 8);
            }
            if (whole || text.matches("[-+]?[0-9]+")) {
                return Long.valueOf(text);
            }
            return Double.valueOf(text);
        } catch (NumberFormatException _) {
            throw new SyntaxFailure("\"" + text + "\" is not a " + (whole ? "whole number" : "number"));
        }
    }

    private static Boolean bool(String text) {
        return switch (LetterCase.lower(text)) {
            case "y", "yes", "true", "on" -> true;
            case "n", "no", "false", "off" -> false;
            default -> throw new SyntaxFailure("invalid boolean: " + text);
        };
    }
}
