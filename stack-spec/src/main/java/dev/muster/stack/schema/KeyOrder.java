package dev.muster.stack.schema;

import dev.muster.stack.document.Value;
import dev.muster.stack.schema.Shape.Either;
import dev.muster.stack.schema.Shape.Keyed;
import dev.muster.stack.schema.Shape.ListOf;
import dev.muster.stack.schema.Shape.MapOf;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The order in which {@code stack config} prints a stack, so that equal stacks print equally: known keys in the
 * schema's order, names and free keys sorted.
 */
public final class KeyOrder {

    private KeyOrder() {}

    public static Value.Mapping arrange(Value.Mapping stack) {
        Value.Mapping whole = stack.fields().get("services") == null
                ? stack.with("services", Value.Mapping.empty(stack.at()))
                : stack;
        return mapping(whole, Optional.of(StackSchema.ROOT));
    }

    private static Value arrange(Value value, Optional<Shape> shape) {
        return switch (value) {
            case Value.Mapping mapping -> mapping(mapping, shape);
            case Value.Sequence sequence -> {
                Optional<Shape> item = shape.flatMap(KeyOrder::item);
                yield new Value.Sequence(
                        sequence.at(),
                        sequence.items().stream()
                                .map(each -> arrange(each, item))
                                .toList());
            }
            case Value.Scalar scalar -> scalar;
        };
    }

    private static Value.Mapping mapping(Value.Mapping mapping, Optional<Shape> shape) {
        List<String> known = shape.flatMap(KeyOrder::keyed)
                .map(keyed -> List.copyOf(keyed.keys().keySet()))
                .orElse(List.of());
        Map<String, Value.Field> fields = new TreeMap<>(
                Comparator.comparingInt((String key) -> rank(key, known)).thenComparing(Comparator.naturalOrder()));
        mapping.fields()
                .forEach((key, field) -> fields.put(
                        key,
                        new Value.Field(
                                field.key(), arrange(field.value(), shape.flatMap(holder -> below(holder, key))))));
        // No copy of what is in order already: port ranges can expand to 200,000 small mappings.
        boolean flat = fields.values().stream().allMatch(field -> field.value() instanceof Value.Scalar);
        boolean ordered =
                List.copyOf(fields.keySet()).equals(List.copyOf(mapping.fields().keySet()));
        return flat && ordered ? mapping : new Value.Mapping(mapping.at(), fields);
    }

    /** Known keys first, then the others, extensions last. */
    private static int rank(String key, List<String> known) {
        int place = known.indexOf(key);
        return place >= 0 ? place : key.startsWith("x-") ? known.size() + 1 : known.size();
    }

    private static Optional<Shape> below(Shape holder, String key) {
        return switch (holder) {
            case Keyed keyed -> Optional.ofNullable(keyed.keys().get(key)).map(Shape.Key::shape);
            case MapOf map -> Optional.of(map.value());
            case Either either -> first(either, alternative -> below(alternative, key));
            case Shape.Plain _, ListOf _ -> Optional.empty();
        };
    }

    private static Optional<Keyed> keyed(Shape shape) {
        return switch (shape) {
            case Keyed keyed -> Optional.of(keyed);
            case Either either -> first(either, KeyOrder::keyed);
            case Shape.Plain _, ListOf _, MapOf _ -> Optional.empty();
        };
    }

    private static Optional<Shape> item(Shape shape) {
        return switch (shape) {
            case ListOf list -> Optional.of(list.item());
            case Either either -> first(either, KeyOrder::item);
            case Shape.Plain _, Keyed _, MapOf _ -> Optional.empty();
        };
    }

    private interface Lookup<T> {
        Optional<T> at(Shape shape);
    }

    private static <T> Optional<T> first(Either either, Lookup<T> lookup) {
        return either.alternatives().stream()
                .flatMap(alternative -> lookup.at(alternative).stream())
                .findFirst();
    }
}
