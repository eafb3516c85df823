package dev.muster.stack.load;

import dev.muster.stack.document.Dialect;
import dev.muster.stack.document.EnvLines;
import dev.muster.stack.document.Position;
import dev.muster.stack.document.Value;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A service's environment: its env files in order, then its {@code environment}. A variable with an empty or missing
 * value takes the caller's value, if there is one. A variable with a missing value may also take it from the stack's
 * own env files.
 */
record EnvironmentLoader(LoadContext context) {
    private static final int MAX_BYTES = 1 << 20;

    Value.Mapping resolve(Value.Mapping service) {
        Value.Mapping result = resolveOwn(service);
        if (context.dialect() == Dialect.COMPOSE) {
            for (String key : ServiceLoader.HOOKS) {
                result = result.change(
                        key, steps -> Forms.each(steps, step -> Stream.of(resolveOwn((Value.Mapping) step))));
            }
        }
        return result;
    }

    private Value.Mapping resolveOwn(Value.Mapping service) {
        Map<String, Value.Field> variables = new LinkedHashMap<>();
        List<Value> names = new ArrayList<>();
        for (Value file : service.items("env_file")) {
            Value.Mapping written = (Value.Mapping) file;
            Value.Scalar path = written.scalar("path").orElseThrow();
            boolean required = written.find("required").isEmpty() || written.flag("required");
            String absolute = context.absolute(path.text());
            bytes(absolute, path.at(), required).ifPresent(bytes -> {
                var reading = EnvFileFormats.read(
                        absolute, bytes, written.text("format"), known(service, variables), context);
                reading.variables().forEach(variable -> add(variable, reading.raw(), variables));
                // The result has the short form, which would give the file the other reading.
                if (reading.raw()) {
                    names.add(path);
                }
            });
        }
        Value.Mapping result = names.isEmpty()
                ? service.without("env_file")
                : service.change("env_file", files -> new Value.Sequence(files.at(), names));
        service.part("environment").fields().forEach((name, field) -> put(variables, name, field));
        if (variables.isEmpty()) {
            return result.without("environment");
        }
        return result.with("environment", new Value.Mapping(service.keyAt("environment"), variables));
    }

    private void put(Map<String, Value.Field> variables, String name, Value.Field field) {
        Variables known = context.variables();
        Optional<String> outer = field.value().isNull()
                ? known.named(name)
                : ((Value.Scalar) field.value()).text().isEmpty() ? known.ofCaller(name) : Optional.empty();
        Value value = outer.map(text -> (Value) Value.Scalar.of(field.value().at(), text))
                .orElse(field.value());
        variables.put(name, new Value.Field(field.key(), value));
    }

    /** What a value in an env file may use: the stack's variables first, then the service's, then earlier files'. */
    private Map<String, String> known(Value.Mapping service, Map<String, Value.Field> earlier) {
        Map<String, String> known = new HashMap<>();
        for (var fields : List.of(earlier, service.part("environment").fields())) {
            fields.forEach((name, field) -> {
                if (field.value() instanceof Value.Scalar value && !value.isNull()) {
                    known.put(name, value.text());
                }
            });
        }
        known.putAll(context.variables().all());
        return known;
    }

    /** Empty if the file cannot be read, which is a problem unless it is optional and does not exist. */
    private Optional<byte[]> bytes(String path, Position at, boolean required) {
        try {
            byte[] bytes = context.files().envFile(path, MAX_BYTES);
            if (bytes.length <= MAX_BYTES) {
                return Optional.of(bytes);
            }
            context.problems().add(at, "env file " + path + " is larger than " + MAX_BYTES + " bytes");
        } catch (IOException failure) {
            if (required || !(failure instanceof NoSuchFileException)) {
                context.problems().addUnread(at, LoadContext.reason(path, failure), path, failure);
            }
        }
        return Optional.empty();
    }

    private void add(EnvLines.Variable variable, boolean raw, Map<String, Value.Field> variables) {
        Position at = variable.at();
        variable.value().or(() -> context.variables().named(variable.name())).ifPresent(value -> {
            var field = new Value.Field(at, Value.Scalar.of(at, value));
            if (raw) {
                put(variables, variable.name(), field);
            } else {
                variables.put(variable.name(), field);
            }
        });
    }
}
