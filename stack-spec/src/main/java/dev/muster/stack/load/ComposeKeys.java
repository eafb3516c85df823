package dev.muster.stack.load;

import dev.muster.api.text.SyntaxFailure;
import dev.muster.stack.document.Position;
import dev.muster.stack.document.Value;
import dev.muster.stack.grammar.ByteSize;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Translates keys of the Compose specification into those of stack files. A service's limits move into its
 * {@code deploy} section, which wins if both are set. A network between containers of several nodes becomes an overlay.
 */
record ComposeKeys(LoadContext context) {
    private static final long DEFAULT_PERIOD_MICROS = 100_000;

    /** The merged stack, with the keys of stack files. */
    static Value.Mapping normal(Value.Mapping stack, LoadContext context) {
        var keys = new ComposeKeys(context);
        return stack.change(
                        "services",
                        services -> FileLoader.entries(
                                (Value.Mapping) services, (_, field) -> keys.service((Value.Mapping) field.value())))
                .change("networks", networks -> keys.networks((Value.Mapping) networks));
    }

    private Value networks(Value.Mapping networks) {
        List<String> bridges = new ArrayList<>();
        Value result = FileLoader.entries(networks, (name, field) -> {
            Value.Mapping network = (Value.Mapping) field.value();
            Optional<Value.Scalar> bridge =
                    network.scalar("driver").filter(driver -> driver.text().equals("bridge"));
            bridge.ifPresent(_ -> bridges.add(name));
            return bridge.map(driver -> network.with("driver", Value.Scalar.of(driver.at(), "overlay")))
                    .orElse(network);
        });
        if (!bridges.isEmpty()) {
            context.warnings()
                    .add("driver: bridge creates an overlay network here, because services run on several nodes: "
                            + String.join(", ", bridges));
        }
        return result;
    }

    private Value.Mapping service(Value.Mapping written) {
        Value.Mapping service = quota(written);
        service = move(service, "scale", Optional::of, "deploy", "replicas");
        service = move(service, "cpus", ComposeKeys::positive, "deploy", "resources", "limits", "cpus");
        service = move(service, "pids_limit", ComposeKeys::positive, "deploy", "resources", "limits", "pids");
        service = move(service, "mem_limit", this::bytes, "deploy", "resources", "limits", "memory");
        service = move(service, "mem_reservation", this::bytes, "deploy", "resources", "reservations", "memory");
        return service.change("depends_on", ComposeKeys::dependencies);
    }

    /**
     * Bare names become a list, as in stock stack files. If some names have conditions, a bare name gets its explicit
     * default condition.
     */
    private static Value dependencies(Value written) {
        Value.Mapping dependencies = (Value.Mapping) written;
        if (dependencies.fields().values().stream()
                .allMatch(field -> field.value().isNull())) {
            return new Value.Sequence(
                    written.at(),
                    dependencies.fields().entrySet().stream()
                            .map(entry ->
                                    (Value) Value.Scalar.of(entry.getValue().key(), entry.getKey()))
                            .toList());
        }
        return FileLoader.entries(dependencies, (_, field) -> {
            Position at = field.key();
            return field.value().isNull()
                    ? Value.Mapping.empty(at)
                            .with("condition", Value.Scalar.of(at, "service_started"))
                            .with("required", Value.Scalar.of(at, false))
                    : field.value();
        });
    }

    /** Converts cpu_quota and cpu_period to the equivalent number of CPUs. */
    private static Value.Mapping quota(Value.Mapping service) {
        Optional<Double> quota = service.scalar("cpu_quota").flatMap(ComposeKeys::number);
        Value.Mapping rest = service.without("cpu_quota").without("cpu_period");
        if (quota.isEmpty() || quota.get() <= 0 || service.find("cpus").isPresent()) {
            return rest;
        }
        double period = service.scalar("cpu_period")
                .flatMap(ComposeKeys::number)
                .filter(micros -> micros > 0)
                .orElse((double) DEFAULT_PERIOD_MICROS);
        String cpus = BigDecimal.valueOf(quota.get() / period)
                .round(new MathContext(4))
                .stripTrailingZeros()
                .toPlainString();
        return rest.with(
                "cpus",
                Value.Scalar.of(service.scalar("cpu_quota").orElseThrow().at(), cpus));
    }

    private static Optional<Double> number(Value.Scalar scalar) {
        try {
            return Optional.of(Double.valueOf(scalar.text()));
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    /** The value if it is positive: 0 and -1 mean no limit. */
    private static Optional<Value> positive(Value value) {
        return number((Value.Scalar) value).filter(number -> number <= 0).isPresent()
                ? Optional.empty()
                : Optional.of(value);
    }

    private Optional<Value> bytes(Value size) {
        try {
            long bytes = ByteSize.parse(((Value.Scalar) size).text());
            return bytes == 0 ? Optional.empty() : Optional.of(Value.Scalar.of(size.at(), Long.toString(bytes)));
        } catch (SyntaxFailure failure) {
            context.problems().add(size.at(), "memory: " + failure.getMessage(), "expected a size such as 512m");
            return Optional.empty();
        }
    }

    private static Value.Mapping move(
            Value.Mapping service, String key, Function<Value, Optional<Value>> change, String... path) {
        Optional<Value> moved = service.find(key).flatMap(change);
        Value.Mapping rest = service.without(key);
        return moved.map(value -> put(rest, value, Arrays.asList(path))).orElse(rest);
    }

    /** Sets the value at a path, unless a value is already there. */
    private static Value.Mapping put(Value.Mapping mapping, Value value, List<String> path) {
        String first = path.getFirst();
        if (path.size() == 1) {
            return mapping.find(first).isPresent() ? mapping : mapping.with(first, value);
        }
        Value.Mapping below = mapping.mapping(first).orElse(Value.Mapping.empty(value.at()));
        return mapping.with(first, put(below, value, path.subList(1, path.size())));
    }
}
