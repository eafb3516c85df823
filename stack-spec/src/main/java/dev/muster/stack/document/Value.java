package dev.muster.stack.document;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A node of a document: mapping, sequence or scalar, with its position. Immutable. */
public sealed interface Value {

    Position at();

    /**
     * The value's kind, in the words of a stack file's author: mapping, list, string, integer, number, boolean or null.
     */
    String kind();

    /** A mapping's value and the position of its key. */
    record Field(Position key, Value value) {}

    /** Keys in the order of the document. */
    record Mapping(Position at, Map<String, Field> fields) implements Value {

        public Mapping {
            fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields));
        }

        public static Mapping empty(Position at) {
            return new Mapping(at, Map.of());
        }

        @Override
        public String kind() {
            return "mapping";
        }

        /** The value under a key; a null scalar counts as absent. */
        public Optional<Value> find(String key) {
            Field field = fields.get(key);
            return field == null || field.value().isNull() ? Optional.empty() : Optional.of(field.value());
        }

        public Optional<Mapping> mapping(String key) {
            return find(key).filter(Mapping.class::isInstance).map(Mapping.class::cast);
        }

        /** The mapping under the key; an empty one if there is none. */
        public Mapping part(String key) {
            return mapping(key).orElseGet(() -> empty(at));
        }

        /** The items of a sequence under the key; empty if there is none. */
        public List<Value> items(String key) {
            return find(key)
                    .filter(Sequence.class::isInstance)
                    .map(found -> ((Sequence) found).items())
                    .orElse(List.of());
        }

        public Optional<Scalar> scalar(String key) {
            return find(key).filter(Scalar.class::isInstance).map(Scalar.class::cast);
        }

        /** A scalar's text; empty string if it is absent. */
        public String text(String key) {
            return scalar(key).map(Scalar::text).orElse("");
        }

        /** The text under each key, in the order of the document. */
        public Map<String, String> texts() {
            Map<String, String> texts = new LinkedHashMap<>();
            fields.keySet().forEach(key -> texts.put(key, text(key)));
            return texts;
        }

        public boolean flag(String key) {
            return scalar(key)
                    .map(found -> Boolean.TRUE.equals(found.content()))
                    .orElse(false);
        }

        public Mapping with(String key, Value value) {
            Map<String, Field> changed = new LinkedHashMap<>(fields);
            Field old = fields.get(key);
            changed.put(key, new Field(old == null ? value.at() : old.key(), value));
            return new Mapping(at, changed);
        }

        public Mapping without(String key) {
            Map<String, Field> changed = new LinkedHashMap<>(fields);
            changed.remove(key);
            return new Mapping(at, changed);
        }

        /** The mapping with the value under a key changed, if it has one that is not null. */
        public Mapping change(String key, UnaryOperator<Value> change) {
            return find(key).map(value -> with(key, change.apply(value))).orElse(this);
        }

        /** The position of the key, or of the mapping itself if it has no such key. */
        public Position keyAt(String key) {
            Field field = fields.get(key);
            return field == null ? at : field.key();
        }
    }

    record Sequence(Position at, List<Value> items) implements Value {

        public Sequence {
            items = List.copyOf(items);
        }

        @Override
        public String kind() {
            return "list";
        }

        /** The items' texts, scalars only. */
        public Stream<String> texts() {
            return items.stream().filter(Scalar.class::isInstance).map(item -> ((Scalar) item).text());
        }
    }

    /**
     * Content is a String, Long, BigInteger, Double, Boolean or null.
     *
     * @param written the content as the document has it: 0123 and yes, not 83 and true
     */
    record Scalar(Position at, @Nullable Object content, String written) implements Value {

        public Scalar(Position at, @Nullable Object content) {
            this(at, content, String.valueOf(content));
        }

        public static Scalar of(Position at, Object content) {
            return new Scalar(at, content);
        }

        public static Scalar ofNull(Position at) {
            return new Scalar(at, null);
        }

        @Override
        public String kind() {
            return switch (content) {
                case null -> "null";
                case Boolean _ -> "boolean";
                case Long _, BigInteger _ -> "integer";
                case Double number -> number == Math.rint(number) && !number.isInfinite() ? "integer" : "number";
                default -> "string";
            };
        }

        /** As text, numbers as Go prints them, null as the empty string. */
        public String text() {
            return switch (content) {
                case null -> "";
                case Double number -> GoFloat.format(number);
                default -> content.toString();
            };
        }

        public boolean isText() {
            return content instanceof String;
        }

        /** The content as an integer, if it fits into a long. */
        public Optional<Long> integer() {
            return switch (content) {
                case Long number -> Optional.of(number);
                case Double number
                when number == Math.rint(number) && Math.abs(number) < 1e18 -> Optional.of(number.longValue());
                case null, default -> Optional.empty();
            };
        }

        public Optional<Double> number() {
            return content instanceof Number number ? Optional.of(number.doubleValue()) : Optional.empty();
        }
    }

    default boolean isNull() {
        return this instanceof Scalar scalar && scalar.content() == null;
    }

    /** The content without positions, so that equal values compare as equal. */
    default Object bare() {
        return switch (this) {
            case Scalar scalar -> Optional.ofNullable(scalar.content());
            case Sequence sequence -> sequence.items().stream().map(Value::bare).toList();
            case Mapping mapping -> {
                // A list, not a map: the hash code of a map is a sum, which thousands of ports have in common.
                List<Object> fields = new ArrayList<>(List.of(kind()));
                new TreeMap<>(mapping.fields()).forEach((name, field) -> {
                    fields.add(name);
                    fields.add(field.value().bare());
                });
                yield List.copyOf(fields);
            }
        };
    }
}
