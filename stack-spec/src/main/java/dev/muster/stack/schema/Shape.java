package dev.muster.stack.schema;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The allowed form of a value in a stack file. Known keys are in the order in which {@code stack config} prints them.
 */
sealed interface Shape {

    enum Type {
        STRING("string"),
        INTEGER("integer"),
        NUMBER("number"),
        BOOLEAN("boolean"),
        NULL("null"),
        MAPPING("mapping"),
        LIST("list");

        final String word;

        Type(String word) {
            this.word = word;
        }

        boolean holds(String kind) {
            return word.equals(kind) || (this == NUMBER && kind.equals("integer"));
        }
    }

    /** The format that a string must have. */
    enum Format {
        ANY,
        DURATION,
        PORTS,
        /** KEY=VALUE, or a key alone. */
        PAIR,
        /** A text of the user's choice, also if it looks like a number. */
        TEXT,
        /** The permissions of a file. */
        MODE
    }

    /** A scalar of one of the types. A string must have the format, and must be one of the words if any are listed. */
    record Plain(List<Type> types, Format format, List<String> words) implements Shape {
        static final Plain STRING = of(Type.STRING);
        static final Plain INTEGER = of(Type.INTEGER);
        static final Plain NUMBER = of(Type.NUMBER);
        static final Plain BOOLEAN = of(Type.BOOLEAN);
        static final Plain DURATION = STRING.as(Format.DURATION);
        static final Plain STRING_OR_NUMBER = of(Type.STRING, Type.NUMBER);

        static Plain of(Type... types) {
            return new Plain(List.of(types), Format.ANY, List.of());
        }

        static Plain words(List<String> words) {
            return new Plain(List.of(Type.STRING), Format.ANY, words);
        }

        Plain as(Format wanted) {
            return new Plain(types, wanted, words);
        }
    }

    record ListOf(Shape item, boolean unique) implements Shape {
        static final ListOf STRINGS = new ListOf(Plain.STRING, false);
        static final ListOf UNIQUE_STRINGS = new ListOf(Plain.STRING, true);
    }

    /** How keys that the schema does not know are treated. */
    enum Others {
        REFUSED,
        /** Accepted, as in stock stack files, but with a warning: most are typing errors. */
        WARNED_OF,
        TAKEN
    }

    /** A mapping with known keys; extensions are keys that begin with x-. */
    record Keyed(Map<String, Key> keys, Others others, Optional<Integer> extensionsSince, boolean nullable)
            implements Shape {

        static Keyed closed() {
            return new Keyed(Map.of(), Others.REFUSED, Optional.empty(), false);
        }

        static Keyed lenient() {
            return new Keyed(Map.of(), Others.WARNED_OF, Optional.empty(), false);
        }

        static Keyed open() {
            return new Keyed(Map.of(), Others.TAKEN, Optional.empty(), false);
        }

        Keyed key(String name, Shape shape) {
            return key(name, 0, shape);
        }

        /** A key that the format has since 3.MINOR. */
        Keyed key(String name, int sinceMinor, Shape shape) {
            return put(name, new Key(shape, sinceMinor, false));
        }

        Keyed required(String name, Shape shape) {
            return put(name, new Key(shape, 0, true));
        }

        Keyed extensions(int sinceMinor) {
            return new Keyed(keys, others, Optional.of(sinceMinor), nullable);
        }

        Keyed orNull() {
            return new Keyed(keys, others, extensionsSince, true);
        }

        private Keyed put(String name, Key key) {
            Map<String, Key> more = new LinkedHashMap<>(keys);
            more.put(name, key);
            return new Keyed(more, others, extensionsSince, nullable);
        }
    }

    record Key(Shape shape, int sinceMinor, boolean required) {}

    /**
     * A mapping whose keys the user chooses. Keys that do not match the pattern are either refused, or accepted
     * with a more lenient check of their values.
     */
    record MapOf(Pattern names, Shape value, boolean refuseOthers, Optional<Integer> extensionsSince) implements Shape {
        private static final Pattern ANYTHING = Pattern.compile(".+", Pattern.DOTALL);

        static MapOf any(Shape value) {
            return new MapOf(ANYTHING, value, false, Optional.empty());
        }
    }

    /**
     * A choice of shapes: the first alternative of the value's own kind applies. If none fits, the error names all
     * alternatives if {@code listed} is set, as JSON schema's {@code type: [a, b]} does; otherwise it names only the
     * first, as {@code oneOf} does.
     *
     * @param extended whether stock stack files have the first alternative only, and the Compose specification has all
     */
    record Either(List<Shape> alternatives, boolean listed, boolean extended) implements Shape {
        static final Either STRING_OR_LIST = of(Plain.STRING, ListOf.UNIQUE_STRINGS);
        static final Either LIST_OR_MAP = pairs(Format.TEXT);

        static Either pairs(Format values) {
            return of(
                    MapOf.any(Plain.of(Type.STRING, Type.NUMBER, Type.NULL).as(values)),
                    new ListOf(Plain.STRING.as(Format.PAIR), true));
        }

        static Either of(Shape... alternatives) {
            return new Either(List.of(alternatives), false, false);
        }

        static Either extended(Shape stock, Shape compose) {
            return new Either(List.of(stock, compose), false, true);
        }
    }
}
