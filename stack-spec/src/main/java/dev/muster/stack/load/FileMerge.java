package dev.muster.stack.load;

import dev.muster.api.container.DeviceNames;
import dev.muster.api.text.LetterCase;
import dev.muster.stack.document.Dialect;
import dev.muster.stack.document.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Merges stack files in the long form; later files override earlier ones. Services merge key by key: lists are
 * appended, or merged by the keys that identify their items. The other sections' entries are replaced whole. In stock
 * stack files, a value that is false, zero or empty does not replace another one; each such value gets a warning.
 */
public final class FileMerge {

    private static final Set<String> SECTIONS = Set.of("networks", "volumes", "secrets", "configs");

    /** Mappings with keys of the user's choice: here an empty text is a value like any other. */
    private static final Set<String> FREE = Set.of("labels", "sysctls", "options", "driver_opts");

    /** Variables: an empty text is treated as for the keys of a service. */
    private static final Set<String> VARIABLES = Set.of("environment", "args");

    /** The keys for which 0 differs from an absent value. */
    private static final Set<String> ZERO_COUNTS = Set.of("replicas", "parallelism", "max_attempts", "retries");

    /** Lists that are replaced as a whole, never merged. */
    private static final Set<String> WHOLE = Set.of("command", "entrypoint", "test", "gpus");

    private final List<String> warnings;

    /** Whether a value that is zero or empty replaces another one. */
    private final boolean literal;

    private FileMerge(List<String> warnings, boolean literal) {
        this.warnings = warnings;
        this.literal = literal;
    }

    public static Value.Mapping merge(Value.Mapping earlier, Value.Mapping later, LoadContext context) {
        return new FileMerge(context.warnings(), context.dialect() == Dialect.COMPOSE).merge(earlier, later);
    }

    /** Merges a service over the one that it extends. */
    static Value.Mapping extend(Value.Mapping extended, Value.Mapping service, List<String> warnings) {
        return new FileMerge(warnings, true).mappings(extended, service);
    }

    private Value.Mapping merge(Value.Mapping earlier, Value.Mapping later) {
        Map<String, Value.Field> fields = new LinkedHashMap<>(earlier.fields());
        later.fields().forEach((name, field) -> {
            Value.Field old = fields.get(name);
            if (old != null && name.equals("services")) {
                fields.put(name, new Value.Field(old.key(), services(old.value(), field.value())));
            } else if (old != null && SECTIONS.contains(name)) {
                Map<String, Value.Field> entries = new LinkedHashMap<>(((Value.Mapping) old.value()).fields());
                entries.putAll(((Value.Mapping) field.value()).fields());
                fields.put(
                        name,
                        new Value.Field(old.key(), new Value.Mapping(old.value().at(), entries)));
            } else if (old == null && !name.startsWith("x-")) {
                fields.put(name, field);
            }
        });
        return new Value.Mapping(earlier.at(), fields);
    }

    private Value services(Value earlier, Value later) {
        Map<String, Value.Field> services = new LinkedHashMap<>(((Value.Mapping) earlier).fields());
        ((Value.Mapping) later)
                .fields()
                .forEach((name, field) -> services.merge(
                        name,
                        field,
                        (old, added) -> new Value.Field(
                                added.key(), mappings((Value.Mapping) old.value(), (Value.Mapping) added.value()))));
        return new Value.Mapping(earlier.at(), services);
    }

    private Value.Mapping mappings(Value.Mapping earlier, Value.Mapping later) {
        Map<String, Value.Field> fields = new LinkedHashMap<>(earlier.fields());
        later.fields()
                .forEach((name, field) -> fields.merge(
                        name,
                        field,
                        (old, added) -> new Value.Field(added.key(), key(name, old.value(), added.value()))));
        return new Value.Mapping(later.at(), fields);
    }

    private Value key(String name, Value earlier, Value later) {
        if (earlier instanceof Value.Mapping old && later instanceof Value.Mapping added) {
            return switch (name) {
                case "logging" -> logging(old, added);
                case "healthcheck" -> mappings(literal ? withoutOpposite(old, added) : old, added);
                case "networks" -> networks(old, added);
                case "ulimits" -> entries(old, added);
                default ->
                    VARIABLES.contains(name)
                            ? variables(old, added)
                            : FREE.contains(name) ? entries(old, added) : mappings(old, added);
            };
        }
        if (earlier instanceof Value.Sequence old && later instanceof Value.Sequence added) {
            return added.items().isEmpty() && !(literal && WHOLE.contains(name))
                    ? kept(name, old, added)
                    : sequences(name, old, added);
        }
        if (later.isNull()) {
            return earlier;
        }
        return !literal && isNothing(name, later) ? kept(name, earlier, later) : later;
    }

    private Value kept(String name, Value earlier, Value later) {
        if (!earlier.bare().equals(later.bare())) {
            String value =
                    later instanceof Value.Scalar scalar && !scalar.text().isEmpty() ? scalar.text() : "empty";
            warnings.add(later.at() + ": " + name + " is " + value + ", so it keeps its value from " + earlier.at()
                    + (literal ? " (write !reset [] to remove it)" : ""));
        }
        return earlier;
    }

    /** A later {@code disable: true} replaces the test, and a later test switches the check on again. */
    private static Value.Mapping withoutOpposite(Value.Mapping earlier, Value.Mapping later) {
        if (later.flag("disable")) {
            return earlier.without("test");
        }
        return later.find("test").isPresent() ? earlier.without("disable") : earlier;
    }

    private static boolean isNothing(String name, Value value) {
        return switch (value) {
            case Value.Mapping mapping -> mapping.fields().isEmpty();
            case Value.Sequence sequence -> sequence.items().isEmpty();
            case Value.Scalar scalar ->
                scalar.isNull()
                        || scalar.text().isEmpty()
                        || Boolean.FALSE.equals(scalar.content())
                        || scalar.text().equals("0s")
                        || (scalar.number().filter(number -> number == 0).isPresent() && !ZERO_COUNTS.contains(name));
        };
    }

    private Value sequences(String name, Value.Sequence earlier, Value.Sequence later) {
        return switch (name) {
            case "ports" -> keyed(earlier, later, Port::of);
            case "volumes" -> keyed(earlier, later, volume -> volume.text("target"));
            case "secrets", "configs" ->
                keyed(notReplaced(name, earlier, later), later, reference -> reference.text("source"));
            default -> {
                if (WHOLE.contains(name)) {
                    yield later;
                }
                List<Value> all =
                        new ArrayList<>(notReplaced(name, earlier, later).items());
                all.addAll(later.items());
                yield new Value.Sequence(earlier.at(), all);
            }
        };
    }

    /** The earlier items that no later item replaces. Stock stack files keep all. */
    private Value.Sequence notReplaced(String name, Value.Sequence earlier, Value.Sequence later) {
        Set<Object> replaced =
                later.items().stream().map(item -> identity(name, item)).collect(Collectors.toSet());
        return new Value.Sequence(
                earlier.at(),
                earlier.items().stream()
                        .filter(item -> !literal || !replaced.contains(identity(name, item)))
                        .toList());
    }

    /** What an item of this list is about: a host's name, a path in the container, an option. */
    private static Object identity(String list, Value item) {
        if (item instanceof Value.Mapping file && (list.equals("secrets") || list.equals("configs"))) {
            return file.text(file.text("target").isEmpty() ? "source" : "target");
        }
        String[] parts = item instanceof Value.Scalar scalar ? scalar.text().split(":", -1) : new String[] {""};
        return switch (list) {
            case "extra_hosts", "tmpfs" -> parts[0];
            case "security_opt", "dns_opt" -> parts[0].split("=", -1)[0];
            case "devices" ->
                item instanceof Value.Scalar name && DeviceNames.isName(name.text())
                        ? name.text()
                        : parts.length > 1 && parts[1].startsWith("/") ? parts[1] : parts[0];
            default -> item.bare();
        };
    }

    /**
     * Identifies a published port: 53/tcp and 53/udp are different ports. Ports that the cluster chooses have different
     * targets.
     */
    private record Port(long published, String protocol, long target) implements Comparable<Port> {

        private static final Comparator<Port> ORDER = Comparator.comparingLong(Port::published)
                .thenComparing(Port::protocol)
                .thenComparingLong(Port::target);

        static Port of(Value.Mapping port) {
            long published =
                    port.scalar("published").flatMap(Value.Scalar::integer).orElse(0L);
            long target = port.scalar("target").flatMap(Value.Scalar::integer).orElse(0L);
            String protocol = port.text("protocol").isEmpty() ? "tcp" : LetterCase.lower(port.text("protocol"));
            return new Port(published, protocol, published == 0 ? target : 0);
        }

        @Override
        public int compareTo(Port other) {
            return ORDER.compare(this, other);
        }
    }

    private static <K extends Comparable<K>> Value keyed(
            Value.Sequence earlier, Value.Sequence later, Function<Value.Mapping, K> key) {
        Map<K, Value> items = new TreeMap<>();
        earlier.items().forEach(item -> items.put(key.apply((Value.Mapping) item), item));
        later.items().forEach(item -> items.put(key.apply((Value.Mapping) item), item));
        return new Value.Sequence(earlier.at(), List.copyOf(items.values()));
    }

    /** Later entries replace earlier ones completely; an entry without a value changes nothing. */
    private static Value entries(Value.Mapping earlier, Value.Mapping later) {
        Map<String, Value.Field> entries = new LinkedHashMap<>(earlier.fields());
        later.fields()
                .forEach((name, field) ->
                        entries.merge(name, field, (old, added) -> added.value().isNull() ? old : added));
        return new Value.Mapping(earlier.at(), entries);
    }

    private Value variables(Value.Mapping earlier, Value.Mapping later) {
        Map<String, Value.Field> variables = new LinkedHashMap<>(earlier.fields());
        later.fields()
                .forEach((name, field) -> variables.merge(name, field, (old, added) -> {
                    if (added.value().isNull()) {
                        return old;
                    }
                    return !literal
                                    && later.text(name).isEmpty()
                                    && !earlier.text(name).isEmpty()
                            ? new Value.Field(old.key(), kept(name, old.value(), added.value()))
                            : added;
                }));
        return new Value.Mapping(earlier.at(), variables);
    }

    private Value logging(Value.Mapping earlier, Value.Mapping later) {
        boolean other = !later.text("driver").isEmpty()
                && !earlier.text("driver").isEmpty()
                && !later.text("driver").equals(earlier.text("driver"));
        return other ? later : mappings(earlier, later);
    }

    /**
     * For a network in both files, the later aliases replace the earlier ones even if there are none; driver options
     * stay.
     */
    private Value networks(Value.Mapping earlier, Value.Mapping later) {
        Map<String, Value.Field> networks = new LinkedHashMap<>(earlier.fields());
        later.fields()
                .forEach((name, field) -> networks.merge(name, field, (old, added) -> {
                    if (!(old.value() instanceof Value.Mapping before)) {
                        return added;
                    }
                    Value.Mapping after =
                            added.value() instanceof Value.Mapping some ? some : Value.Mapping.empty(added.key());
                    Value.Mapping result = after.without("driver_opts");
                    if (before.find("driver_opts").isPresent()) {
                        result = result.with(
                                "driver_opts", before.find("driver_opts").get());
                    }
                    return new Value.Field(
                            added.key(), result.fields().isEmpty() ? Value.Scalar.ofNull(added.key()) : result);
                }));
        return new Value.Mapping(earlier.at(), networks);
    }
}
