package dev.muster.stack.convert;

import dev.muster.stack.document.Position;
import dev.muster.stack.document.Value;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the place in the files for a message that uses the names of the cluster.
 *
 * @param stack the merged files
 */
public record Places(Namespace namespace, Value.Mapping stack) {

    /** The sections, by the word that messages use for their objects. */
    private static final Map<String, String> SECTIONS =
            Map.of("service", "services", "network", "networks", "secret", "secrets", "config", "configs");

    private static final Comparator<Value.Scalar> LENGTH =
            Comparator.comparingInt(value -> value.text().length());

    private record Named(String name, Value.Field field) {}

    /**
     * The place of the longest value that the message quotes, within the object that it names; or else the place of the object. Empty if
     * the message names no object of the stack.
     */
    public Optional<Position> of(String message) {
        return SECTIONS.entrySet().stream()
                .flatMap(section -> named(section.getKey(), section.getValue(), message))
                .max(Comparator.comparingInt(found -> found.name().length()))
                .map(found -> value(found.field().value(), message.replace(found.name(), ""))
                        .orElse(found.field().key()));
    }

    private Stream<Named> named(String kind, String section, String message) {
        return stack.part(section).fields().entrySet().stream()
                .map(entry -> new Named(kind + " " + name(kind, entry.getKey(), entry.getValue()), entry.getValue()))
                .filter(named -> contains(message, named.name()));
    }

    private String name(String kind, String local, Value.Field field) {
        boolean own = !kind.equals("service") && field.value() instanceof Value.Mapping;
        return own ? namespace.nameOf(local, (Value.Mapping) field.value()) : namespace.scope(local);
    }

    private static Optional<Position> value(Value within, String message) {
        Predicate<Value.Scalar> quoted = value -> value.text().length() > 1 && contains(message, value.text());
        return scalars(within)
                .filter(quoted)
                .max(LENGTH)
                .or(() -> keys(within).filter(quoted).max(LENGTH))
                .map(Value::at);
    }

    static Stream<Value.Scalar> scalars(Value value) {
        return switch (value) {
            case Value.Scalar scalar -> Stream.of(scalar);
            case Value.Sequence sequence -> sequence.items().stream().flatMap(Places::scalars);
            case Value.Mapping mapping -> mapping.fields().values().stream().flatMap(field -> scalars(field.value()));
        };
    }

    private static Stream<Value.Scalar> keys(Value value) {
        return value instanceof Value.Mapping mapping
                ? mapping.fields().entrySet().stream()
                        .flatMap(entry -> Stream.concat(
                                Stream.of(Value.Scalar.of(entry.getValue().key(), entry.getKey())),
                                keys(entry.getValue().value())))
                : Stream.empty();
    }

    /** Finds whole words only. Capabilities have a prefix in the cluster. */
    private static boolean contains(String message, String word) {
        return Pattern.compile("(?<![\\w.-])(?:CAP_)?" + Pattern.quote(word) + "(?![\\w-])", Pattern.CASE_INSENSITIVE)
                .matcher(message)
                .find();
    }
}
